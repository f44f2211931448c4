package org.candour.web.common.form;

import java.util.List;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;

/** A question and its answer, formatted for display. */
public record AnswerLine(String label, String answer) {
  /** Returns a line for each field, in order. Unanswered fields are marked as such. */
  public static List<AnswerLine> of(List<Field> fields, Map<String, Value> values) {
    return fields.stream().map(f -> new AnswerLine(f.label(), format(f, values))).toList();
  }

  private static String format(Field field, Map<String, Value> values) {
    Value value = values.get(field.id());
    return value == null ? "Not answered" : field.displayText(value);
  }
}
