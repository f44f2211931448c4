package org.candour.web.cases.notes;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.notes.NoteService;
import org.candour.application.cases.notes.PrivateNote;
import org.candour.domain.form.TextInput;
import org.candour.domain.time.EventTime;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * The submitted form for one private note: it sets the text and due date, marks the note as done,
 * or removes it.
 */
record PrivateNoteForm(FormData formData, Optional<PrivateNote> before) {
  static final String NOTE = "note";
  static final String TEXT = "text";
  static final String BY = "by";
  private static final String DO = "do";

  boolean removes() {
    return formData.is(DO, "remove");
  }

  private boolean writes() {
    return formData.is(DO, "write");
  }

  String id() {
    return formData.text(NOTE);
  }

  String text() {
    return removes()
        ? ""
        : writes() ? formData.text(TEXT) : before.map(PrivateNote::text).orElse("");
  }

  Optional<LocalDate> dueDate() {
    return writes()
        ? DateInput.read(BY, formData).when().map(EventTime::day)
        : before.flatMap(PrivateNote::by);
  }

  /** Whether the task is marked as done. Editing a task reopens it. */
  boolean done() {
    return formData.is(DO, "done");
  }

  List<FieldError> validate() {
    List<FieldError> errors = new ArrayList<>();
    if (writes()) {
      if (text().isEmpty()) {
        errors.add(FieldError.input(TEXT, "Enter your note"));
      } else if (TextInput.length(text()) > NoteService.MAX_LENGTH) {
        errors.add(FieldError.input(TEXT, "Your note must be 10,000 characters or fewer"));
      }
      DateInput.read(BY, formData)
          .errors()
          .ifPresent(message -> errors.add(FieldError.input(BY, "The due date " + message)));
    }
    return errors;
  }
}
