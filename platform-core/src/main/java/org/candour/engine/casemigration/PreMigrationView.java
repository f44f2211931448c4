package org.candour.engine.casemigration;

import java.util.List;
import java.util.Map;
import org.candour.domain.journal.CaseMigrationEvent.CaseMigrated;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.Verdict;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewJournalIndex;

/**
 * Provides a case as it was before later migrations, so that a report of an earlier event is
 * validated against the version used at that time.
 */
public final class PreMigrationView {
  private static final Verdict NOT_YET = new Verdict(false, List.of(), Map.of());

  private PreMigrationView() {}

  /** Returns the case with the migrations after the given time made ineffective. */
  public static CaseFile of(CaseFile caseFile, EventTime happened) {
    if (caseFile.journal().stream().anyMatch(entry -> isLater(entry, happened))) {
      return caseFile.withJournal(
          caseFile.journal().stream()
              .map(entry -> isLater(entry, happened) ? ineffective(entry) : entry)
              .toList());
    }
    return caseFile;
  }

  /**
   * Returns the case without an entry, such as a migration, or anything done in a review after it.
   * Later corrections and case details still apply.
   */
  public static CaseFile before(CaseFile caseFile, long migration) {
    return caseFile.withJournal(
        caseFile.journal().stream()
            .map(
                entry ->
                    entry.sequence() >= migration
                            && (entry.sequence() == migration
                                || entry.event() instanceof CaseMigrated
                                || ReviewJournalIndex.reviewOf(entry.event()).isPresent())
                        ? ineffective(entry)
                        : entry)
            .toList());
  }

  private static boolean isLater(JournalEntry entry, EventTime happened) {
    return entry.event() instanceof CaseMigrated
        && entry.metadata().happened().start().isAfter(happened.start());
  }

  /**
   * The entry is made ineffective rather than removed, so that sequence numbers still match
   * positions.
   */
  private static JournalEntry ineffective(JournalEntry entry) {
    return new JournalEntry(
        entry.subject(), entry.sequence(), entry.metadata(), entry.event(), NOT_YET);
  }
}
