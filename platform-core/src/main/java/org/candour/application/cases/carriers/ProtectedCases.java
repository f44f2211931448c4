package org.candour.application.cases.carriers;

import java.util.List;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.store.CaseAccessProjection;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.engine.assessment.LazyList;

/** The other cases from which one case may take a protection. Each list is read at most once. */
public record ProtectedCases(List<CaseRow> restrictedOrWarned, List<CaseRow> warned) {
  /** Reads each list when it is first used. Most changes to a case need neither. */
  static ProtectedCases whenNeeded(ReferralSource in, String caseId) {
    return new ProtectedCases(
        new LazyList<>(
            () -> marked(in, caseId, CaseAccessProjection.RESTRICTED, CaseAccessProjection.WARNED)),
        new LazyList<>(() -> marked(in, caseId, CaseAccessProjection.WARNED)));
  }

  /**
   * Reads both lists now, for a case that is about to be opened. The transaction's snapshot would
   * give the same answers later, when other referrals are waiting for it.
   */
  public static ProtectedCases beforeOpening(ReferralSource in, String caseId) {
    ProtectedCases unread = whenNeeded(in, caseId);
    List<CaseRow> either = List.copyOf(unread.restrictedOrWarned());
    return new ProtectedCases(either, either.isEmpty() ? either : List.copyOf(unread.warned()));
  }

  /** Reads the other cases that have any of these marks. */
  static List<CaseRow> marked(ReferralSource in, String caseId, String... marks) {
    return in
        .tx()
        .repository(DisclosureRepository.class)
        .withAnyMark(in.partnership(), List.of(marks))
        .stream()
        .filter(row -> !row.id().equals(caseId))
        .toList();
  }
}
