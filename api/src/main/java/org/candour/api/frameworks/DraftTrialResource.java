package org.candour.api.frameworks;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.candour.api.edge.ApiCallers;
import org.candour.api.problem.Stopped;
import org.candour.casework.Casework;
import org.candour.casework.command.Who;
import org.candour.casework.moves.TrialService;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.proof.Octets;

/** REST endpoint for a dry run of a policy draft against open cases. */
@Path("partnerships/{partnership}/drafts")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class DraftTrialResource {
  @Inject ApiCallers callers;
  @Inject Casework casework;

  /** Starts a dry run of the draft's latest text on all open cases. */
  @POST
  @Path("{draft}/trial")
  @Paced(Pace.TRIAL)
  public Response begin(
      @PathParam("partnership") String partnership, @PathParam("draft") String draft) {
    Who who = callers.in(partnership);
    Octets text =
        casework
            .drafts()
            .draft(who, draft)
            .map(its -> Octets.utf8(its.policy().text()))
            .orElseThrow(Stopped::notFound);
    return Response.accepted(
            RunningCasesBody.of(
                casework
                    .trials()
                    .begin(who, TrialService.draft(draft), text)
                    .orElseThrow(Stopped::notFound)))
        .build();
  }

  /** Returns the dry run's progress and findings. */
  @GET
  @Path("{draft}/trial")
  public RunningCasesBody tried(
      @PathParam("partnership") String partnership, @PathParam("draft") String draft) {
    return casework
        .trials()
        .view(callers.in(partnership), TrialService.draft(draft))
        .map(RunningCasesBody::of)
        .orElseThrow(Stopped::notFound);
  }
}
