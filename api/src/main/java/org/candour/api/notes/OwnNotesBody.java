package org.candour.api.notes;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.json.JsonBody;
import org.candour.casework.notes.OwnNote;

/** The caller's private notes on a case. */
public record OwnNotesBody(List<NoteBody> notes) implements JsonBody {
  /**
   * A private note.
   *
   * @param by the due date, if the note is a task
   * @param done whether the task is complete
   */
  public record NoteBody(
      String note, String text, Instant written, Optional<LocalDate> by, boolean done) {
    static NoteBody of(OwnNote its) {
      return new NoteBody(its.id(), its.text(), its.at(), its.by(), its.done());
    }
  }

  static OwnNotesBody of(List<OwnNote> notes) {
    return new OwnNotesBody(notes.stream().map(NoteBody::of).toList());
  }
}
