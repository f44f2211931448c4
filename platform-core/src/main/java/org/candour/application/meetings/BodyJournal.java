package org.candour.application.meetings;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.PartnershipData;
import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;

/** Lets other features append meeting-related entries to a body's journal. */
public record BodyJournal(CommandContext context, String body) {

  /** Appends the event if the engine accepts it, and returns its entry. */
  public JournalEntry add(String meeting, JournalEvent event) {
    MeetingCommandHandler handler =
        new MeetingCommandHandler(new CaseCommandHandler(context), body);
    PartnershipData.StoredJournal journal = handler.journal();
    JournalEntry entry =
        handler.accept(handler.bodyFile(journal, Optional.of(meeting)), journal, event).get(0);
    handler.append(journal, List.of(entry));
    return entry;
  }

  /** Appends erasure events and erases the values, if the engine accepts them. */
  public void erase(List<JournalEvent> events) {
    MeetingCommandHandler handler =
        new MeetingCommandHandler(new CaseCommandHandler(context), body);
    handler.erase(handler.journal(), events);
  }

  /** Erases single values. A value about a case needs access to that case, and no hold on it. */
  public void eraseValues(ErasureEvent.ValuesErased erasure) {
    MeetingCommandHandler handler =
        new MeetingCommandHandler(new CaseCommandHandler(context), body);
    handler.eraseValues(handler.journal(), erasure);
  }
}
