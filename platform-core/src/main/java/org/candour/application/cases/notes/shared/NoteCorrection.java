package org.candour.application.cases.notes.shared;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.text.CorrectedEntry;

/** Who corrected a call, email or note, by name, and when. */
public record NoteCorrection(String by, Instant at) {
  /** Returns, for each corrected entry, the last correction by each person, oldest first. */
  public static Map<Long, List<NoteCorrection>> byEntry(CaseView view) {
    Set<Long> corrected =
        view.history().stream()
            .map(JournalEntry::event)
            .filter(Corrected.class::isInstance)
            .map(correction -> ((Corrected) correction).sequence())
            .collect(Collectors.toSet());
    return view.history().stream()
        .filter(entry -> corrected.contains(entry.sequence()))
        .collect(Collectors.toMap(JournalEntry::sequence, entry -> of(view, entry)));
  }

  private static List<NoteCorrection> of(CaseView view, JournalEntry entry) {
    Map<PersonId, NoteCorrection> latest = new LinkedHashMap<>();
    for (JournalEntry correction :
        new CorrectedEntry(entry, view.history()).correctionsByPeople()) {
      PersonId person = correction.metadata().by().person();
      latest.remove(person);
      latest.put(
          person,
          new NoteCorrection(
              PersonNames.nameOf(view.names(), person), correction.metadata().recorded()));
    }
    return List.copyOf(latest.values());
  }
}
