package org.candour.application.meetings;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.request.CommandContext;
import org.candour.application.request.PartnershipData;
import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;

/** Lets other features append meeting-related entries to a body's journal. */
public record BodyJournal(CommandContext change, String body) {

  /** Appends the event if the engine accepts it, and returns its entry. */
  public JournalEntry add(String meeting, JournalEvent event) {
    MeetingCommandHandler entries = new MeetingCommandHandler(new CaseCommandHandler(change), body);
    PartnershipData.Journal journal = entries.journal();
    JournalEntry entry =
        entries.accept(entries.bodyFile(journal, Optional.of(meeting)), journal, event).get(0);
    entries.append(journal, List.of(entry));
    return entry;
  }

  /** Appends erasure events and erases the values, if the engine accepts them. */
  public void erase(List<JournalEvent> what) {
    MeetingCommandHandler entries = new MeetingCommandHandler(new CaseCommandHandler(change), body);
    entries.erase(entries.journal(), what);
  }

  /** Erases single values. A value about a case needs access to that case, and no hold on it. */
  public void eraseValues(ErasureEvent.ValuesErased erasure) {
    MeetingCommandHandler entries = new MeetingCommandHandler(new CaseCommandHandler(change), body);
    entries.eraseValues(entries.journal(), erasure);
  }
}
