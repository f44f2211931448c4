package org.candour.web.form;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.criteria.Value;
import org.candour.form.Field;
import org.candour.form.FieldKind;
import org.candour.form.Part;

/**
 * The rows of a repeating group in a form. The page has a fixed number of slots, and empty ones are
 * ignored. It needs no JavaScript: slots after the first few are collapsed.
 */
final class Entries {
  private static final int SHOWN = 2;
  private static final int SPARE = 10;

  private Entries() {}

  /**
   * Returns the number of slots. A chronology may have thousands of rows, so it gets the existing
   * ones plus some spare.
   */
  static int room(String group, Field field, Submitted said, int spare) {
    return field.kind() != FieldKind.CHRONOLOGY
        ? field.most()
        : Math.min(
            field.most(),
            spare
                + said.after(group + "-").stream()
                    .map(name -> name.split("-", 2)[0])
                    .filter(number -> number.matches("[0-9]{1,4}"))
                    .mapToInt(Integer::parseInt)
                    .max()
                    .orElse(0));
  }

  /** Returns the field name prefix of a row, numbered from 1. */
  static String name(String group, int number) {
    return group + "-" + number + "-";
  }

  /** Parses the non-empty rows. */
  static FieldReading read(String group, Field field, Submitted said) {
    List<Map<String, Value>> rows = new ArrayList<>();
    for (int number = 1; number <= room(group, field, said, 0); number++) {
      Map<String, Value> row = new LinkedHashMap<>();
      for (Part part : field.parts()) {
        FieldReading reading =
            FieldReading.of(name(group, number) + part.field().id(), part.field(), said);
        if (reading.wrong().isPresent()) {
          return reading;
        }
        reading.value().ifPresent(value -> row.put(part.field().id(), value));
      }
      if (!row.isEmpty()) {
        rows.add(row);
      }
    }
    return rows.isEmpty() ? FieldReading.nothing() : FieldReading.of(new Value.Rows(rows));
  }

  /** Builds the view models of the filled rows and the spare slots. */
  static List<Question.Entry> shown(String group, Field field, Submitted said) {
    List<Question.Entry> all = new ArrayList<>();
    if (field.parts().isEmpty()) {
      return all;
    }
    for (int number = 1; number <= room(group, field, said, SPARE); number++) {
      all.add(entry(group, number, field, said));
    }
    return all;
  }

  private static Question.Entry entry(String group, int number, Field field, Submitted said) {
    String name = name(group, number);
    boolean filled = !said.after(name).isEmpty() && filled(name, field, said);
    List<Question> asks = field.parts().stream().map(part -> ask(name, part, said)).toList();
    return new Question.Entry(number, filled || number <= SHOWN, asks);
  }

  private static boolean filled(String name, Field field, Submitted said) {
    return field.parts().stream()
        .map(Part::field)
        .map(part -> FieldReading.of(name + part.id(), part, said))
        .anyMatch(reading -> reading.value().isPresent() || reading.wrong().isPresent());
  }

  private static Question ask(String name, Part part, Submitted said) {
    Question question =
        Question.of(
            name + part.field().id(), part.field(), Optional.empty(), true, said, List.of());
    return part.needed() ? question.asRequired() : question;
  }
}
