package org.candour.config.example;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;

/** Parses one answer in an example according to its field's type. */
record ExampleAnswerParser(ExampleParseContext readers, YamlSection section) {
  private static final String NOT_KNOWN = "not known";
  private static final String NONE = "none";

  Optional<Value> value(YamlNode node, Field field) {
    return isRows(node) ? rows(node, field) : section.text(node).flatMap(t -> value(t, field));
  }

  /** Returns whether the node is written as one or more rows of a group. */
  private static boolean isRows(YamlNode node) {
    return node instanceof YamlNode.Items list
        ? !list.items().isEmpty() && list.items().stream().allMatch(ExampleAnswerParser::isRow)
        : isRow(node);
  }

  private static boolean isRow(YamlNode node) {
    return node instanceof YamlNode.Keys keys
        && !keys.entries().isEmpty()
        && keys.entries().values().stream().allMatch(e -> text(e.value()));
  }

  private static boolean text(YamlNode node) {
    return node instanceof YamlNode.Text text && !text.text().isBlank();
  }

  private Optional<Value> rows(YamlNode node, Field field) {
    if (field.parts().isEmpty()) {
      return reportInvalid(node, "several values", field);
    }
    List<YamlNode> items = node instanceof YamlNode.Items list ? list.items() : List.of(node);
    List<Map<String, Value>> rows = new ArrayList<>();
    items.forEach(item -> rows.add(row((YamlNode.Keys) item, field)));
    return validated(node, new Value.Rows(rows), field);
  }

  private Map<String, Value> row(YamlNode.Keys keys, Field field) {
    Map<String, Field> asked = new LinkedHashMap<>();
    field.parts().forEach(part -> asked.put(part.field().id(), part.field()));
    Map<String, Value> row = new LinkedHashMap<>();
    keys.entries()
        .forEach(
            (id, entry) -> {
              readers.checkReference(
                  "question", new YamlNode.Text(entry.key(), id), asked.keySet());
              Optional.ofNullable(asked.get(id))
                  .flatMap(part -> section.text(entry.value()).flatMap(t -> value(t, part)))
                  .ifPresent(v -> row.put(id, v));
            });
    return row;
  }

  private Optional<Value> value(YamlNode.Text text, Field field) {
    if (text.text().equals(NOT_KNOWN)) {
      return Optional.of(new Value.NotKnown());
    }
    if (text.text().equals(NONE) && field.none().isPresent()) {
      return Optional.of(new Value.Nil());
    }
    Optional<Value> value = parseAs(text.text(), field);
    return value.isPresent()
        ? value.filter(v -> field.open() || validated(text, v, field).isPresent())
        : reportInvalid(text, text.text(), field);
  }

  /** Validates a value against its field. Group answers are left for the engine to validate. */
  private Optional<Value> validated(YamlNode node, Value value, Field field) {
    boolean given = !field.parts().isEmpty() || field.validate(value).isEmpty();
    if (given) {
      return Optional.of(value);
    }
    return reportInvalid(node, node instanceof YamlNode.Text text ? text.text() : "this", field);
  }

  private Optional<Value> reportInvalid(YamlNode node, String written, Field field) {
    readers.frameworkErrors().add(node.location(), Kind.NO_ANSWER_TO_IT, written, field.label());
    return Optional.empty();
  }

  private static Optional<Value> when(String text) {
    return ExampleDateParser.when(text).map(Value.Moment::new);
  }

  private static Optional<Value> parseAs(String text, Field field) {
    return switch (field.kind()) {
      case DAY -> when(text).or(() -> Value.Partly.parse(text));
      case MOMENT -> when(text);
      default -> field.kind().read(text);
    };
  }
}
