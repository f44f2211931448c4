package org.candour.engine.text;

import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;

/**
 * An entry's question and answer, formatted for display.
 *
 * @param chronology whether the answer is a chronology, in which case the text is only a summary
 */
public record FormattedAnswer(String label, String answer, boolean chronology) {
  /** Creates an answer that is shown in full. */
  public FormattedAnswer(String label, String answer) {
    this(label, answer, false);
  }

  static FormattedAnswer of(Field field, Value value) {
    return new FormattedAnswer(
        field.label(),
        field.displayText(value),
        field.kind() == FieldKind.CHRONOLOGY && value.open() instanceof Value.Rows);
  }
}
