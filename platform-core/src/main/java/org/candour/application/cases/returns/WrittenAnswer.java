package org.candour.application.cases.returns;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.imports.CellDateParser;
import org.candour.application.common.imports.ImportColumn;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.form.TextInput;
import org.candour.domain.rule.Reason;

/**
 * What was written for one question of a Word form.
 *
 * @param value empty if it is blank or could not be read
 * @param problem why it could not be read; otherwise empty
 * @param remarks how the text differs from what its box shows
 */
public record WrittenAnswer(
    Field field, String text, Optional<Value> value, String problem, List<String> remarks) {
  private static final Set<String> NOT_KNOWN = Set.of("not known", "unknown", "n k", "don t know");
  private static final Map<String, Boolean> YES_OR_NO =
      Map.of("yes", true, "y", true, "no", false, "n", false);

  private WrittenAnswer(Field field, String text, Optional<Value> value, String problem) {
    this(field, text, value, problem, List.of());
  }

  WrittenAnswer with(Collection<String> remarks) {
    return new WrittenAnswer(field, text, value, problem, List.copyOf(remarks));
  }

  /** Says how to write an answer that can be read; empty for free text. */
  static String instruction(Field field) {
    return switch (field.kind()) {
      case YES_NO -> "Yes or no.";
      case CHOICE ->
          field.options().stream()
              .map(Option::label)
              .collect(Collectors.joining("; ", "Write one of: ", "."));
      case DAY -> "Such as 14/1/2026.";
      case MOMENT -> "Such as 14/1/2026 14:30.";
      case NUMBER -> "A whole number.";
      case MONEY -> "In pounds.";
      default -> "";
    };
  }

  static WrittenAnswer of(Field field, String written, LocalDate today) {
    String text =
        TextInput.strip(
            field.kind() == FieldKind.NARRATIVE
                ? TextInput.multiline(written)
                : TextInput.singleLine(written));
    return text.matches("[\\s._…–—-]*")
        ? new WrittenAnswer(field, "", Optional.empty(), "")
        : checked(field, text, parse(field, text, today));
  }

  /** Reads a repeating answer, given the cells of each entry in the order of its parts. */
  static WrittenAnswer ofRows(Field field, List<List<String>> rows, LocalDate today) {
    String text =
        rows.stream().map(row -> String.join(" | ", row)).collect(Collectors.joining("\n"));
    List<Map<String, Value>> entries = new ArrayList<>();
    for (List<String> row : rows) {
      if (row.size() > field.parts().size()) {
        return checked(field, text, Optional.empty());
      }
      Map<String, Value> entry = new HashMap<>();
      for (int i = 0; i < row.size(); i++) {
        WrittenAnswer part = of(field.parts().get(i).field(), row.get(i), today);
        if (!part.problem().isEmpty()) {
          return new WrittenAnswer(field, text, Optional.empty(), part.problem());
        }
        part.value().ifPresent(value -> entry.put(part.field().id(), value));
      }
      if (!entry.isEmpty()) {
        entries.add(entry);
      }
    }
    return entries.isEmpty() || saysNone(field, text)
        ? of(field, entries.isEmpty() ? "" : text, today)
        : checked(field, text, Optional.of(new Value.Rows(entries)));
  }

  private static WrittenAnswer checked(Field field, String text, Optional<Value> value) {
    String problem =
        value.isEmpty()
            ? "“" + field.label() + "” " + field.kind().describeRequirement(field.options())
            : field.validate(value.get()).map(Reason::message).orElse("");
    return new WrittenAnswer(field, text, value.filter(valid -> problem.isEmpty()), problem);
  }

  private static boolean saysNone(Field field, String text) {
    return field
        .none()
        .map(ImportColumn::normaliseValue)
        .equals(Optional.of(ImportColumn.normaliseValue(text)));
  }

  private static Optional<Value> parse(Field field, String text, LocalDate today) {
    if (saysNone(field, text)) {
      return Optional.of(new Value.Nil());
    }
    String words = ImportColumn.normaliseValue(text);
    Optional<Value> value =
        switch (field.kind()) {
          case YES_NO -> Optional.ofNullable(YES_OR_NO.get(words)).map(Value.YesNo::new);
          case CHOICE ->
              field.options().stream()
                  .filter(option -> ImportColumn.normaliseValue(option.label()).equals(words))
                  .findFirst()
                  .map(option -> new Value.Choice(option.id()));
          case DAY, MOMENT ->
              new CellDateParser(today, false).exact(text, field.kind() == FieldKind.MOMENT);
          default -> field.read(text);
        };
    return value.isEmpty() && NOT_KNOWN.contains(words) ? Optional.of(new Value.NotKnown()) : value;
  }
}
