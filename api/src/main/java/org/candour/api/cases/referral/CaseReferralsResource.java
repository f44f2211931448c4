package org.candour.api.cases.referral;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.referral.SentReferral;
import org.candour.domain.pathway.ReviewType;

/** REST endpoint for the referrals that a case holds. */
@Path("partnerships/{partnership}/cases/{reference}/referrals")
public class CaseReferralsResource extends AbstractResource {
  /** A case's referrals, in the order they joined it. */
  public record Listed(List<Item> referrals) implements JsonResponse {}

  /** One referral, identified by the sequence number of its entry. */
  public record Item(
      long place,
      Optional<String> review,
      boolean openedReview,
      String from,
      LocalDate received,
      boolean withheld,
      List<PublicReferralResponse.SentAnswer> answers) {}

  @GET
  public Listed list() {
    CaseView view = openCase();
    return new Listed(
        view.referrals().all().stream()
            .map(
                referral ->
                    new Item(
                        referral.sequence(),
                        Optional.of(referral.review()).filter(id -> !id.equals(ReviewType.OF_CASE)),
                        referral.openedReview(),
                        referral.from(),
                        referral.received().day(),
                        view.redacted().contains(referral.sequence()),
                        PublicReferralResponse.SentAnswer.in(SentReferral.of(referral))))
            .toList());
  }
}
