package org.candour.api.policy;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.api.common.filter.AbstractResource;
import org.candour.application.common.command.TenantUser;
import org.candour.application.policy.DraftService;
import org.candour.application.policy.casemigration.DryRunService;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.proof.ByteString;

/** REST endpoint for a dry run of a policy draft against open cases. */
@Path("partnerships/{partnership}/drafts")
public class DraftDryRunResource extends AbstractResource {
  @Inject DraftService draftService;
  @Inject DryRunService dryRunService;

  /** Starts a dry run of the draft's latest text on all open cases. */
  @POST
  @Path("{draft}/trial")
  @RateLimited(RateLimit.TRIAL)
  public Response begin(@PathParam("draft") String draft) {
    TenantUser user = user();
    ByteString text =
        found(
            draftService
                .draft(user, draft)
                .map(draftView -> ByteString.utf8(draftView.policy().text())));
    return Response.accepted(
            CaseDryRunResponse.of(
                found(dryRunService.begin(user, DryRunService.draft(draft), text))))
        .build();
  }

  /** Returns the dry run's progress and findings. */
  @GET
  @Path("{draft}/trial")
  public CaseDryRunResponse status(@PathParam("draft") String draft) {
    return CaseDryRunResponse.of(found(dryRunService.view(user(), DryRunService.draft(draft))));
  }
}
