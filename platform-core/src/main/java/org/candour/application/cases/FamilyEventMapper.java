package org.candour.application.cases;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.candour.application.common.command.FamilyCommand;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.engine.family.Family;

/** Maps commands on the family to events. */
final class FamilyEventMapper {
  private FamilyEventMapper() {}

  static List<JournalEvent> eventsFor(FamilyCommand command, List<JournalEntry> journal) {
    List<JournalEvent> events = new ArrayList<>();
    if (command instanceof FamilyCommand.RecordSubject) {
      events.addAll(Family.of(journal, Instant.MAX).statingLinks());
    }
    events.add(eventFor(command, journal));
    return events;
  }

  private static JournalEvent eventFor(FamilyCommand command, List<JournalEntry> journal) {
    if (command instanceof FamilyCommand.AddRelative add) {
      long added =
          journal.stream()
              .filter(entry -> entry.event() instanceof FamilyEvent.RelativeAdded)
              .count();
      return new FamilyEvent.RelativeAdded(Family.relativeId(added + 1), add.details());
    }
    if (command instanceof FamilyCommand.ChangeFamilyMember change) {
      return new FamilyEvent.FamilyMemberChanged(change.member(), change.details());
    }
    if (command instanceof FamilyCommand.RemoveRelative remove) {
      return new FamilyEvent.RelativeRemoved(remove.member());
    }
    if (command instanceof FamilyCommand.RecordSubject subject) {
      return new FamilyEvent.SubjectRecorded(subject.member(), subject.facts());
    }
    if (command instanceof FamilyCommand.WithdrawSubject withdraw) {
      return new FamilyEvent.SubjectWithdrawn(withdraw.member());
    }
    throw new IllegalArgumentException("No events for " + command.getClass());
  }
}
