package org.candour.application.common.request;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Facts;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.CaseJournalIndex;

/** A change to who a case is about, after which an agency's search of its records may be wrong. */
public enum IdentityChange {
  /** A subject's names or date of birth were replaced. Giving them for the first time is not. */
  CORRECTED,
  SUBJECT_ADDED;

  /** Returns the change that an entry of the journal made, if any. */
  public static Optional<IdentityChange> madeBy(
      JournalEntry entry, PartnershipData data, String caseId, List<JournalEntry> journal) {
    if (!changesFacts(entry.event())) {
      return Optional.empty();
    }
    int length = (int) entry.sequence();
    Map<String, Facts> before = subjects(data.asCaseFile(caseId, journal.subList(0, length - 1)));
    Map<String, Facts> after = subjects(data.asCaseFile(caseId, journal.subList(0, length)));
    if (!before.keySet().containsAll(after.keySet())) {
      return Optional.of(SUBJECT_ADDED);
    }
    boolean corrected =
        after.entrySet().stream()
            .anyMatch(
                subject ->
                    differs(
                        CaseSubject.of(before.getOrDefault(subject.getKey(), subject.getValue())),
                        CaseSubject.of(subject.getValue())));
    return corrected ? Optional.of(CORRECTED) : Optional.empty();
  }

  /** Whether an event is of a kind that can make such a change. */
  public static boolean changesFacts(JournalEvent event) {
    return event instanceof CorrectionEvent.Corrected
        || event instanceof ReviewEvent.FactsRecorded
        || event instanceof FamilyEvent.FamilyMemberChanged
        || event instanceof FamilyEvent.SubjectRecorded;
  }

  private static boolean differs(CaseSubject before, CaseSubject after) {
    return (!before.names().isEmpty()
            && !Set.copyOf(before.names()).equals(Set.copyOf(after.names())))
        || (before.born().isPresent() && !before.born().equals(after.born()));
  }

  private static Map<String, Facts> subjects(CaseFile caseFile) {
    return new CaseJournalIndex(Instant.MAX, caseFile).facts().bySubject();
  }
}
