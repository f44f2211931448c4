package org.candour.application.common.disclosure;

import java.util.Optional;
import org.candour.application.common.referral.ReferralAccess;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.PublicReferralRow;

/**
 * The case or unaccepted referral that a text matches.
 *
 * @param accessLog the id under which a look at the match is logged
 */
public record MatchedRecord(String reference, boolean referral, String accessLog) {
  /** Follows an accepted referral to its case. Empty if the caller may not read it. */
  static Optional<MatchedRecord> open(RequestContext request, String id) {
    Optional<PublicReferralRow> referral =
        request.repository(PublicReferralRepository.class).find(request.partnership(), id);
    Optional<String> caseId =
        referral.isEmpty()
            ? Optional.of(id)
            : referral.get().decided().flatMap(PublicReferralRow.Decided::caseId);
    if (caseId.isPresent()) {
      return caseId
          .filter(request::hasAccess)
          .flatMap(found -> request.caseById(found))
          .map(row -> new MatchedRecord(row.reference(), false, row.id()));
    }
    return referral
        .filter(row -> ReferralAccess.of(request).mayRead(row, request.person()))
        .map(row -> new MatchedRecord(id, true, Ids.ofPartnership(request.partnership())));
  }
}
