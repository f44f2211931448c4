package org.candour.api.policy;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.casemigration.DryRunService;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.proof.ByteString;

/**
 * REST endpoint for a dry run of externally maintained policy text against open cases. No draft is
 * created.
 */
@Path("partnerships/{partnership}/frameworks/trial/cases")
public class PolicyTextDryRunResource extends AbstractResource {
  private static final int MAX_BODY_BYTES = 1024 * 1024;

  @Inject VersionService versionService;
  @Inject DryRunService dryRunService;

  /** Starts a dry run of the policy that submitting this text would propose. */
  @POST
  @Consumes("application/yaml")
  @MaxBodySize(MAX_BODY_BYTES)
  @RateLimited(RateLimit.TRIAL)
  public Response begin(byte[] yaml) {
    TenantUser user = user();
    PolicyVersionCommand.ProposeText proposed =
        new PolicyVersionCommand.ProposeText(
            DraftsResource.decodeText(yaml), Optional.empty(), LocalDate.EPOCH, "", false);
    return Response.accepted(
            versionService
                .mergeImport(user, proposed)
                .map(text -> ByteString.utf8(text.policy().text()))
                .flatMap(
                    text -> dryRunService.begin(user, DryRunService.textOf(user.person()), text))
                .map(CaseDryRunResponse::of)
                .orElseThrow(ProblemException::notFound))
        .build();
  }

  /** Returns the dry run's progress and findings. */
  @GET
  public CaseDryRunResponse status() {
    TenantUser user = user();
    return CaseDryRunResponse.of(
        found(dryRunService.view(user, DryRunService.textOf(user.person()))));
  }
}
