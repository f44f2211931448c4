package org.candour.api.cases.notes;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.notes.PrivateNote;

/** The caller's private notes on a case. */
public record PrivateNotesResponse(List<NoteResponse> notes) implements JsonResponse {
  /**
   * A private note.
   *
   * @param by the due date, if the note is a task
   * @param done whether the task is complete
   */
  public record NoteResponse(
      String note, String text, Instant written, Optional<LocalDate> by, boolean done) {
    static NoteResponse of(PrivateNote privateNote) {
      return new NoteResponse(
          privateNote.id(),
          privateNote.text(),
          privateNote.at(),
          privateNote.by(),
          privateNote.done());
    }
  }

  static PrivateNotesResponse of(List<PrivateNote> notes) {
    return new PrivateNotesResponse(notes.stream().map(NoteResponse::of).toList());
  }
}
