package org.candour.api.policy;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.QueryParams;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.common.store.policy.ChangedSentence;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.VersionView;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.jspecify.annotations.Nullable;

/** REST endpoint for comparing published versions and withdrawing one that is not yet in force. */
@Path("partnerships/{partnership}/frameworks")
public class VersionsResource extends AbstractResource {
  @Inject VersionService versionService;

  /** Withdraws a version before it comes into force. */
  @POST
  @Path("{version}/withdrawal")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response withdraw(@PathParam("version") String version, JsonRequest json) {
    String reason = json.narrative("reason");
    json.validate();
    return PolicyVersionResponse.execute(
        versionService,
        user(),
        new PolicyVersionCommand.WithdrawVersion(requireVersion(version).version(), reason),
        commandOptions().idempotencyKeyOnly());
  }

  /** Compares a version with another, by default its base version. */
  @GET
  @Path("{version}/comparison")
  @RateLimited(RateLimit.POLICY)
  public Compared compare(
      @PathParam("version") String version, @QueryParam("with") @Nullable String with) {
    VersionView newer = requireVersion(version);
    int older = with == null ? newer.basedOn() : QueryParams.page(with);
    PolicyText text = found(newer.policy());
    return new Compared(
        newer.version(),
        older,
        versionService.changes(user(), older, text.text()),
        versionService
            .find(user(), older)
            .flatMap(VersionView::policy)
            .map(was -> versionService.examplesChanged(was, text))
            .orElse(List.of()));
  }

  /** The changed sentences and examples between two versions. */
  public record Compared(
      int version, int with, List<ChangedSentence> changes, List<String> examples)
      implements JsonResponse {}

  private VersionView requireVersion(String version) {
    return PolicyVersionResponse.requireVersion(versionService.all(user()), version);
  }
}
