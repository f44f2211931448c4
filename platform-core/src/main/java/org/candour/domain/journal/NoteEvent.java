package org.candour.domain.journal;

import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** A note that is part of a case's record, unlike a private note. */
public sealed interface NoteEvent extends JournalEvent {

  /** A note was shared with the full readers of the case. */
  @Stored("case-note-added")
  record CaseNoteAdded(Map<String, Value> answers) implements NoteEvent {

    /** The answer key for the text. */
    public static final String TEXT = "note-text";

    public CaseNoteAdded {
      answers = Map.copyOf(answers);
    }
  }
}
