package org.candour.application.common.referral;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.candour.application.common.projection.DerivedCase;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.ReferralAccessRepository;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.family.CasePeople;

/**
 * Records which referrals have someone in common with a case that is closed to somebody. A match is
 * never removed, so erasing or correcting a name opens nothing.
 */
public record ReferralMatcher(ReferralSource in) {

  /** Matches a case as it is now, whether or not it is yet closed to anyone. */
  public void matchCase(String caseId) {
    match(UnacceptedReferral.all(in), List.of(caseId));
  }

  /** Matches a case by each of these versions of its people. */
  public void matchCase(String caseId, List<CasePeople> versions) {
    Map<String, CasePeople> referrals = people(UnacceptedReferral.all(in));
    versions.forEach(people -> store(caseId, people, referrals));
  }

  /** Matches the referrals that have just arrived, or that an earlier release stored. */
  void matchNew() {
    List<String> references = repository().unmatched(in.partnership());
    if (!references.isEmpty()) {
      match(load(references), repository().casesWithExclusions(in.partnership()));
      references.forEach(reference -> repository().markMatched(in.partnership(), reference));
    }
  }

  /**
   * Catches a conflict that was declared just as a referral arrived, or on an earlier release's
   * node.
   */
  void recheck(List<String> references, PersonId person) {
    List<String> cases = in.tx().parties().casesExcluding(in.partnership(), person);
    if (!cases.isEmpty()) {
      match(load(references), cases);
    }
  }

  private List<UnacceptedReferral> load(List<String> references) {
    PublicReferralRepository referrals = in.tx().repository(PublicReferralRepository.class);
    return references.stream()
        .flatMap(reference -> referrals.find(in.partnership(), reference).stream())
        .flatMap(row -> UnacceptedReferral.of(in, row).stream())
        .toList();
  }

  private void match(List<UnacceptedReferral> referrals, List<String> caseIds) {
    if (!referrals.isEmpty()) {
      Map<String, CasePeople> referred = people(referrals);
      caseIds.forEach(
          id -> store(id, people(in.data().cases().load(id, in.now()).derived()), referred));
    }
  }

  private void store(String caseId, CasePeople people, Map<String, CasePeople> referrals) {
    repository()
        .addMatches(
            in.partnership(),
            caseId,
            referrals.entrySet().stream()
                .filter(referral -> referral.getValue().overlaps(people))
                .map(Map.Entry::getKey)
                .toList());
  }

  public static CasePeople people(DerivedCase derived) {
    return CasePeople.of(derived.assessment().facts(), derived.caseFile().journal());
  }

  private static Map<String, CasePeople> people(List<UnacceptedReferral> referrals) {
    return referrals.stream()
        .collect(
            Collectors.toMap(
                referral -> referral.row().reference(),
                UnacceptedReferral::people,
                (first, again) -> first));
  }

  private ReferralAccessRepository repository() {
    return in.tx().repository(ReferralAccessRepository.class);
  }
}
