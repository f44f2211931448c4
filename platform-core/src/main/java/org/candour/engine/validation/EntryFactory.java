package org.candour.engine.validation;

import java.util.List;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.time.WorkingCalendar;

/**
 * Builds a journal entry from a validated event, with its author, times and the framework and
 * calendar versions used.
 */
public record EntryFactory(
    Proposal proposal, OverrideContext override, Framework framework, WorkingCalendar calendar) {

  /** Builds the next entry of a journal. */
  public JournalEntry entry(
      JournalSubject subject,
      List<JournalEntry> journal,
      JournalEvent event,
      ValidationResult result) {
    EntryMetadata metadata =
        new EntryMetadata(
            proposal.happened(),
            proposal.now(),
            proposal.by(),
            proposal.basis(),
            framework.version(),
            calendar.version());
    return new JournalEntry(
        subject, journal.size() + 1L, metadata, event, result.verdict(override));
  }
}
