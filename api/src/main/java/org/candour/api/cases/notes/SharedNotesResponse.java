package org.candour.api.cases.notes;

import java.time.Instant;
import java.util.List;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.notes.shared.SharedNote;

/** The shared notes of a case, newest first. */
public record SharedNotesResponse(List<NoteResponse> notes) implements JsonResponse {

  /** One note, identified by the sequence number of its entry. */
  public record NoteResponse(long place, String text, String author, String role, Instant at) {}

  static SharedNotesResponse of(CaseView view) {
    return new SharedNotesResponse(
        SharedNote.in(view).stream()
            .map(
                note ->
                    new NoteResponse(
                        note.entry().sequence(),
                        note.text(),
                        note.author(),
                        note.role(),
                        note.at()))
            .toList());
  }
}
