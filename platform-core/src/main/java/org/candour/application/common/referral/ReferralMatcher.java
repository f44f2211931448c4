package org.candour.application.common.referral;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.ReferralAccessRepository;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.family.CasePeople;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.referrals.CaseReferrals;
import org.candour.engine.validation.Journal;

/**
 * Records which referrals a case's exclusions {@linkplain SpreadingConflicts reach}. A match is
 * never removed, so erasing or correcting a name does not restore access.
 *
 * <p>A waiting referral is matched with a whole case, not with each of the case's conflicts. So
 * once one original conflict reaches a referral, the referral is closed to everyone whom that case
 * excludes. The case that the referral later opens gets a copy of each of those conflicts.
 */
public record ReferralMatcher(ReferralSource in) {

  /** Matches a case as it is now, whether or not it is yet closed to anyone. */
  public void matchCase(String caseId) {
    Map<String, CasePeople> referrals = people(UnacceptedReferral.all(in));
    if (!referrals.isEmpty()) {
      store(caseId, people(in.data().cases().load(caseId, in.now()))::overlaps, referrals);
    }
  }

  /** Matches a case by each of these versions of its people. */
  public void matchCase(String caseId, List<CasePeople> versions) {
    Map<String, CasePeople> referrals = people(UnacceptedReferral.all(in));
    if (!referrals.isEmpty()) {
      Journal journal = in.data().journal(JournalSubject.ofCase(caseId), caseId).entries();
      versions.forEach(people -> store(caseId, reach(caseId, journal, people), referrals));
    }
  }

  /** Matches the referrals that have just arrived, or that an earlier release stored. */
  void matchNew() {
    List<String> references = repository().unmatched(in.partnership());
    if (!references.isEmpty()) {
      match(load(references), repository().casesWithExclusions(in.partnership()));
      references.forEach(reference -> repository().markMatched(in.partnership(), reference));
    }
  }

  /** Catches a conflict that was declared just as a referral arrived. */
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
      for (String id : caseIds) {
        LoadedCase loaded = in.data().cases().load(id, in.now());
        store(id, reach(id, loaded.caseFile().journal(), people(loaded)), referred);
      }
    }
  }

  /** A blind audit reaches as far as an original conflict. */
  private Predicate<CasePeople> reach(String caseId, Journal journal, CasePeople people) {
    if (!AccessRecord.of(journal).blind().isEmpty()) {
      return people::overlaps;
    }
    var conflicts = new SpreadingConflicts(in).inCase(caseId, journal, people);
    return referral -> conflicts.stream().anyMatch(conflict -> conflict.reaches(referral));
  }

  private static CasePeople people(LoadedCase loaded) {
    return people(CaseSubject.of(loaded.assessment().facts()), loaded.caseFile());
  }

  private void store(
      String caseId, Predicate<CasePeople> matches, Map<String, CasePeople> referrals) {
    repository()
        .addMatches(
            in.partnership(),
            caseId,
            referrals.entrySet().stream()
                .filter(referral -> matches.test(referral.getValue()))
                .map(Map.Entry::getKey)
                .toList());
  }

  /** Returns the people in a case, by whom it is matched with referrals and other cases. */
  public static CasePeople people(CaseSubject about, CaseFile caseFile) {
    return CasePeople.of(
        about,
        caseFile.journal(),
        new CaseReferrals(caseFile.journal(), caseFile.frameworks().versions())
            .all().stream()
                .filter(referral -> !referral.openedReview())
                .map(CaseReferral::family)
                .toList());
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
