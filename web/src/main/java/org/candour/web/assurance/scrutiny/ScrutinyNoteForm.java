package org.candour.web.assurance.scrutiny;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.ScrutinyCommand;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted.Note;
import org.candour.domain.rule.Reason;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * The form for a scrutineer's note or an answer to a challenge. An answer names the entry that it
 * responds to.
 */
record ScrutinyNoteForm(FormData submitted) {
  static final String NOTE = "note";
  private static final String PLACE = "place";
  private static final int DIGITS = 9;

  /** Returns the name of the text field. Each challenge has its own. */
  static String textField(String place) {
    return place.isEmpty() ? "text" : "text-" + place;
  }

  private String place() {
    return submitted.text(PLACE);
  }

  private String control() {
    return textField(place());
  }

  private Optional<Note> note() {
    return Stream.of(Note.values()).filter(n -> code(n).equals(submitted.text(NOTE))).findFirst();
  }

  static String code(Note note) {
    return note.name().toLowerCase(Locale.ROOT);
  }

  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>();
    if (place().isEmpty() && note().isEmpty()) {
      errors.add(FieldError.input(NOTE, "Select the type of note"));
    }
    if (!place().matches("[0-9]{0," + DIGITS + "}")) {
      errors.add(FieldError.input("", "That challenge is not part of this case"));
    }
    String text = submitted.text(control());
    if (text.isBlank()) {
      errors.add(
          FieldError.input(
              control(),
              place().isEmpty() ? "Enter the note" : "Enter the partnership’s response"));
    } else if (TextInput.length(text) > FieldKind.LONGEST_NARRATIVE) {
      errors.add(
          FieldError.input(
              control(),
              "The text must be " + FieldKind.LONGEST_NARRATIVE + " characters or fewer"));
    }
    return errors;
  }

  FieldError errors(Reason reason) {
    return FieldError.of(
        reason, reason.field().filter("text"::equals).isPresent() ? control() : "");
  }

  /** Builds the command. Call only if the form is valid. */
  CaseCommand command() {
    String text = submitted.text(control());
    return place().isEmpty()
        ? new ScrutinyCommand.NoteScrutiny(note().orElseThrow(), text)
        : new ScrutinyCommand.AnswerChallenge(Long.parseLong(place()), text);
  }
}
