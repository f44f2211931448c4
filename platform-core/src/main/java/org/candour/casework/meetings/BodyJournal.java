package org.candour.casework.meetings;

import java.util.List;
import java.util.Optional;
import org.candour.casework.cases.CaseEntries;
import org.candour.casework.request.Change;
import org.candour.casework.request.PartnershipData;
import org.candour.journal.Entry;
import org.candour.journal.Happening;

/** The journal of a body, for what is said of one of its meetings elsewhere. */
public record BodyJournal(Change change, String body) {

  /** Writes it if the engine admits it, and answers with its entry. */
  public Entry add(String meeting, Happening what) {
    MeetingEntries entries = new MeetingEntries(new CaseEntries(change), body);
    PartnershipData.Journal journal = entries.journal();
    Entry entry =
        entries.admitted(entries.bodyFile(journal, Optional.of(meeting)), journal, what).get(0);
    entries.append(journal, List.of(entry));
    return entry;
  }

  /** Writes what erases values, and removes them, if the engine admits it. */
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
