package org.candour.api.policy;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.api.edge.ApiCallers;
import org.candour.api.frameworks.RunningCasesBody;
import org.candour.api.problem.Stopped;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Who;
import org.candour.casework.moves.TrialService;
import org.candour.edge.AtMost;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.proof.Octets;

/**
 * REST endpoint for a dry run of externally maintained policy text against open cases. No draft is
 * created.
 */
@Path("partnerships/{partnership}/frameworks/trial/cases")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class TextTrialResource {
  private static final int LARGEST = 1024 * 1024;

  @Inject ApiCallers callers;
  @Inject Casework casework;

  @PathParam("partnership")
  String partnership = "";

  /** Starts a dry run of the policy that submitting this text would propose. */
  @POST
  @Consumes("application/yaml")
  @AtMost(LARGEST)
  @Paced(Pace.TRIAL)
  public Response begin(byte[] yaml) {
    Who who = callers.in(partnership);
    Command.ProposeText proposed =
        new Command.ProposeText(
            DraftsResource.letters(yaml), Optional.empty(), LocalDate.EPOCH, "", false);
    return Response.accepted(
            casework
                .versions()
                .older(who, proposed)
                .map(text -> Octets.utf8(text.policy().text()))
                .flatMap(
                    text -> casework.trials().begin(who, TrialService.textOf(who.person()), text))
                .map(RunningCasesBody::of)
                .orElseThrow(Stopped::notFound))
        .build();
  }

  /** Returns the dry run's progress and findings. */
  @GET
  public RunningCasesBody tried() {
    Who who = callers.in(partnership);
    return casework
        .trials()
        .view(who, TrialService.textOf(who.person()))
        .map(RunningCasesBody::of)
        .orElseThrow(Stopped::notFound);
  }
}
