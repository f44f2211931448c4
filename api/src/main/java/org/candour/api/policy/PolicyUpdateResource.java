package org.candour.api.policy;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.policy.ChangedSentence;
import org.candour.application.policy.DraftService;
import org.candour.application.policy.PolicyUpdateService;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;

/** The offer of a newer bundled version of the partnership's framework. */
@Path("partnerships/{partnership}/policy/update")
public class PolicyUpdateResource extends AbstractResource {
  @Inject DraftService draftService;
  @Inject PolicyUpdateService policyUpdateService;

  /** The offer with its differences, for those who may see drafts. */
  @GET
  @RateLimited(RateLimit.POLICY)
  public UpdateResponse get() {
    TenantUser user = caller().user();
    require(draftService.canSeeDrafts(user));
    return new UpdateResponse(policyUpdateService.offer(user).map(OfferResponse::of));
  }

  /** The offer, which is absent when the policy is up to date or has no bundled framework. */
  public record UpdateResponse(Optional<OfferResponse> offer) implements JsonResponse {}

  /** What a draft begun with this bundled version would change. */
  public record OfferResponse(
      int bundled,
      int basedOn,
      List<String> notes,
      List<ChangedSentence> changes,
      List<ConflictResponse> conflicts) {
    static OfferResponse of(PolicyUpdateService.Offer offer) {
      return new OfferResponse(
          offer.update().version(),
          offer.basedOn(),
          offer.update().notes(),
          offer.changes(),
          offer.update().conflicts().stream()
              .map(
                  conflict ->
                      new ConflictResponse(conflict.path(), conflict.newest(), conflict.mine()))
              .toList());
    }
  }

  /** A part that both changed. The draft keeps the partnership's own value. */
  public record ConflictResponse(String path, String own, String bundled) {}
}
