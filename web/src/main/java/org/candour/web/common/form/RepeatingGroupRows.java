package org.candour.web.common.form;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.GroupSubfield;

/**
 * The rows of a repeating group in a form. The page has a fixed number of slots, and empty ones are
 * ignored. It needs no JavaScript: slots after the first few are collapsed.
 */
final class RepeatingGroupRows {
  private static final int SHOWN = 2;
  private static final int SPARE = 10;

  private RepeatingGroupRows() {}

  /**
   * Returns the number of slots. A chronology may have thousands of rows, so it gets the existing
   * ones plus some spare.
   */
  static int slotCount(String group, Field field, FormData formData, int spare) {
    return field.kind() != FieldKind.CHRONOLOGY
        ? field.maxRows()
        : Math.min(
            field.maxRows(),
            spare
                + formData.after(group + "-").stream()
                    .map(name -> name.split("-", 2)[0])
                    .filter(number -> number.matches("[0-9]{1,4}"))
                    .mapToInt(Integer::parseInt)
                    .max()
                    .orElse(0));
  }

  /** Returns the field name prefix of a row, numbered from 1. */
  static String prefix(String group, int number) {
    return group + "-" + number + "-";
  }

  /** Parses the non-empty rows. */
  static ParsedField read(String group, Field field, FormData formData) {
    List<Map<String, Value>> rows = new ArrayList<>();
    for (int number = 1; number <= slotCount(group, field, formData, 0); number++) {
      Map<String, Value> row = new LinkedHashMap<>();
      for (GroupSubfield part : field.parts()) {
        ParsedField parsed =
            ParsedField.of(prefix(group, number) + part.field().id(), part.field(), formData);
        if (parsed.error().isPresent()) {
          return parsed;
        }
        parsed.value().ifPresent(value -> row.put(part.field().id(), value));
      }
      if (!row.isEmpty()) {
        rows.add(row);
      }
    }
    return rows.isEmpty() ? ParsedField.empty() : ParsedField.of(new Value.Rows(rows));
  }

  /** Builds the view models of the filled rows and the spare slots. */
  static List<Question.Entry> toView(String group, Field field, FormData formData) {
    List<Question.Entry> all = new ArrayList<>();
    if (field.parts().isEmpty()) {
      return all;
    }
    for (int number = 1; number <= slotCount(group, field, formData, SPARE); number++) {
      all.add(entry(group, number, field, formData));
    }
    return all;
  }

  private static Question.Entry entry(String group, int number, Field field, FormData formData) {
    String name = prefix(group, number);
    boolean filled = !formData.after(name).isEmpty() && filled(name, field, formData);
    List<Question> questions =
        field.parts().stream().map(part -> question(name, part, formData)).toList();
    return new Question.Entry(number, "Entry " + number, filled || number <= SHOWN, questions);
  }

  private static boolean filled(String name, Field field, FormData formData) {
    return field.parts().stream()
        .map(GroupSubfield::field)
        .map(part -> ParsedField.of(name + part.id(), part, formData))
        .anyMatch(parsed -> parsed.value().isPresent() || parsed.error().isPresent());
  }

  private static Question question(String name, GroupSubfield part, FormData formData) {
    Question question =
        Question.of(
            name + part.field().id(), part.field(), Optional.empty(), true, formData, List.of());
    return part.needed() ? question.asRequired() : question;
  }
}
