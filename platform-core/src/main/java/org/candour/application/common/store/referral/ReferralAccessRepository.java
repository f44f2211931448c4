package org.candour.application.common.store.referral;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** Stores what closes a public referral to someone. */
public interface ReferralAccessRepository {
  /** A person to whom a referral is closed, with the case that is the cause, if one is. */
  record Exclusion(String referral, PersonId person, Optional<String> caseId) {}

  /** A waiting referral. */
  record Waiting(String reference, Instant received) {}

  /** An accepted referral has the exclusions of its own case, and no others. */
  List<Exclusion> exclusions(PartnershipId partnership, PublicReferralRow.State state);

  /** Returns the conflicts that are recorded on waiting and declined referrals themselves. */
  List<Exclusion> ownConflicts(PartnershipId partnership);

  /** Returns the oldest waiting referrals. */
  List<Waiting> oldestWaiting(PartnershipId partnership, int maximum);

  /** Returns the waiting and declined referrals that have not been compared with any case. */
  List<String> unmatched(PartnershipId partnership);

  /** Returns the ids of the cases that are closed to someone. */
  List<String> casesWithExclusions(PartnershipId partnership);

  void addMatches(PartnershipId partnership, String caseId, List<String> references);

  void markMatched(PartnershipId partnership, String reference);

  void setConflict(
      PartnershipId partnership, String reference, PersonId person, boolean conflicted);
}
