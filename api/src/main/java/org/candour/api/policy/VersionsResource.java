package org.candour.api.policy;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.api.edge.ApiCallers;
import org.candour.api.edge.Params;
import org.candour.api.edge.TermsOf;
import org.candour.api.json.Form;
import org.candour.api.json.JsonBody;
import org.candour.api.problem.Stopped;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.policy.VersionView;
import org.candour.casework.store.policy.ChangedSentence;
import org.candour.casework.store.policy.PolicyText;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.jspecify.annotations.Nullable;

/** REST endpoint for comparing published versions and withdrawing one that is not yet in force. */
@Path("partnerships/{partnership}/frameworks")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class VersionsResource {
  @Inject ApiCallers callers;
  @Inject Casework casework;

  @PathParam("partnership")
  String partnership = "";

  /** Withdraws a version before it comes into force. */
  @POST
  @Path("{version}/withdrawal")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response withdraw(
      @PathParam("version") String version, Form form, @Context HttpHeaders headers) {
    String reason = form.narrative("reason");
    form.done();
    return VersionBody.answered(
        casework.versions(),
        callers.in(partnership),
        new Command.WithdrawVersion(found(version).version(), reason),
        new TermsOf(headers).now());
  }

  /** Compares a version with another, by default its base version. */
  @GET
  @Path("{version}/comparison")
  @Paced(Pace.POLICY)
  public Compared compare(
      @PathParam("version") String version, @QueryParam("with") @Nullable String with) {
    VersionView newer = found(version);
    int older = with == null ? newer.basedOn() : Params.page(with);
    PolicyText text = newer.policy().orElseThrow(Stopped::notFound);
    return new Compared(
        newer.version(),
        older,
        casework.versions().changes(callers.in(partnership), older, text.text()),
        casework
            .versions()
            .one(callers.in(partnership), older)
            .flatMap(VersionView::policy)
            .map(was -> casework.versions().examplesChanged(was, text))
            .orElse(List.of()));
  }

  /** The changed sentences and examples between two versions. */
  public record Compared(
      int version, int with, List<ChangedSentence> changes, List<String> examples)
      implements JsonBody {}

  private VersionView found(String version) {
    return VersionBody.found(casework.versions().all(callers.in(partnership)), version);
  }
}
