package org.candour.casework.meetings;

import java.util.List;
import java.util.Optional;
import org.candour.casework.cases.CaseEntries;
import org.candour.casework.request.Change;
import org.candour.casework.request.PartnershipData;
import org.candour.journal.Entry;
import org.candour.journal.Happening;

/** Lets other features append meeting-related entries to a body's journal. */
public record BodyJournal(Change change, String body) {

  /** Appends the event if the engine accepts it, and returns its entry. */
  public Entry add(String meeting, Happening what) {
    MeetingEntries entries = new MeetingEntries(new CaseEntries(change), body);
    PartnershipData.Journal journal = entries.journal();
    Entry entry =
        entries.admitted(entries.bodyFile(journal, Optional.of(meeting)), journal, what).get(0);
    entries.append(journal, List.of(entry));
    return entry;
  }

  /** Appends erasure events and erases the values, if the engine accepts them. */
  public void erase(List<Happening> what) {
    MeetingEntries entries = new MeetingEntries(new CaseEntries(change), body);
    entries.erase(entries.journal(), what);
  }

  /** Erases single values. A value about a case needs access to that case, and no hold on it. */
  public void eraseValues(Happening.ValuesErased erasure) {
    MeetingEntries entries = new MeetingEntries(new CaseEntries(change), body);
    entries.eraseValues(entries.journal(), erasure);
  }
}
