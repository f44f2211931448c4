package org.candour.engine.meetings;

import java.util.Optional;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.engine.validation.ValidationResult;

/** Validates the text answers of ordinary business, which no framework defines. */
final class TextAnswers {

  private TextAnswers() {}

  /** Requires an answer. {@code description} completes "Enter …". */
  static void require(
      ValidationResult result, JournalEvent event, String key, FieldKind kind, String description) {
    if (event.displayTextOf(key).isBlank()) {
      result.addViolation(Reason.input(key, "Enter " + description + "."));
    }
    check(result, event, key, kind);
  }

  static void check(ValidationResult result, JournalEvent event, String key, FieldKind kind) {
    Field field = Field.ofPersonal(key, Sentence.capitalise(key), kind);
    result.addViolation(Optional.ofNullable(event.answers().get(key)).flatMap(field::validate));
  }
}
