package org.candour.web.notes;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.casework.notes.NoteService;
import org.candour.casework.notes.OwnNote;
import org.candour.form.Typed;
import org.candour.time.When;
import org.candour.web.form.Dated;
import org.candour.web.form.FieldError;
import org.candour.web.form.Submitted;

/**
 * The submitted form for one private note: it sets the text and due date, marks the note as done,
 * or removes it.
 */
record OwnNoteForm(Submitted said, Optional<OwnNote> before) {
  static final String NOTE = "note";
  static final String TEXT = "text";
  static final String BY = "by";
  private static final String DO = "do";

  boolean removes() {
    return said.is(DO, "remove");
  }

  private boolean writes() {
    return said.is(DO, "write");
  }

  String id() {
    return said.text(NOTE);
  }

  String text() {
    return removes() ? "" : writes() ? said.text(TEXT) : before.map(OwnNote::text).orElse("");
  }

  Optional<LocalDate> by() {
    return writes() ? Dated.read(BY, said).when().map(When::day) : before.flatMap(OwnNote::by);
  }

  /** Whether the task is marked as done. Editing a task reopens it. */
  boolean done() {
    return said.is(DO, "done");
  }

  List<FieldError> wrong() {
    List<FieldError> wrong = new ArrayList<>();
    if (writes()) {
      if (text().isEmpty()) {
        wrong.add(FieldError.input(TEXT, "Enter your note"));
      } else if (Typed.length(text()) > NoteService.LONGEST) {
        wrong.add(FieldError.input(TEXT, "Your note must be 10,000 characters or fewer"));
      }
      Dated.read(BY, said)
          .wrong()
          .ifPresent(says -> wrong.add(FieldError.input(BY, "The day " + says)));
    }
    return wrong;
  }
}
