package org.candour.application.cases.notes.shared;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.NoteEvent;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * A note in a case's record, which its full readers can see.
 *
 * @param entry the entry that added it
 * @param text the text, with any correction applied
 * @param corrections the last correction by each person who corrected it, oldest first
 */
public record SharedNote(
    JournalEntry entry,
    String text,
    String author,
    String role,
    Instant at,
    List<NoteCorrection> corrections) {

  /** Whether a user can see the shared notes of a case. */
  public static boolean areVisible(CaseView view) {
    return view.toDeclare().isEmpty() && !view.isLimited();
  }

  /** Whether a user can add a shared note. A scrutineer writes scrutiny notes instead. */
  public static boolean canAdd(CaseView view) {
    Caller caller = view.caller();
    return areVisible(view)
        && (caller.inBusinessUnit() || !caller.scrutineer())
        && !caller.closed()
        && view.erased().isEmpty()
        && view.assessment().mistake().isEmpty();
  }

  /** Returns the notes that a user can see, newest first, without withdrawn or erased ones. */
  public static List<SharedNote> in(CaseView view) {
    List<SharedNote> notes = new ArrayList<>();
    Map<Long, List<NoteCorrection>> corrections = NoteCorrection.byEntry(view);
    for (KnownEntry known : Journal.of(view.history()).known()) {
      if (known.isActive()
          && known.event() instanceof NoteEvent.CaseNoteAdded note
          && note.answers().getOrDefault(NoteEvent.CaseNoteAdded.TEXT, new Value.Nil()).open()
              instanceof Value.Text text) {
        Actor author = known.entry().metadata().by();
        String name = PersonNames.nameOf(view.names(), author.person());
        notes.add(
            0,
            new SharedNote(
                known.entry(),
                text.text(),
                name,
                author.capacity(),
                known.entry().metadata().recorded(),
                corrections.getOrDefault(known.sequence(), List.of())));
      }
    }
    return notes;
  }
}
