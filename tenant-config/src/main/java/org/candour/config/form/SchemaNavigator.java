package org.candour.config.form;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.FrameworkJsonSchema;
import org.candour.config.edit.YamlLayout;

/** Looks up what the published schema allows at a path in a document. */
final class SchemaNavigator {
  private static final String REF = "#/$defs/";
  private static final SchemaNavigator PUBLISHED = new SchemaNavigator();

  private final Map<?, ?> definitions;

  private SchemaNavigator() {
    YamlLayout schema =
        YamlLayout.of(new String(FrameworkJsonSchema.text(), StandardCharsets.UTF_8)).orElseThrow();
    definitions = map(schema.value("$defs").orElseThrow());
  }

  static SchemaNavigator published() {
    return PUBLISHED;
  }

  /** Returns the schema of the key at a path; empty if the key is unknown. */
  Optional<Map<?, ?>> at(String path) {
    List<Map<?, ?>> here = all(definition("framework"));
    Optional<Map<?, ?>> found = Optional.of(definition("framework"));
    for (String step : segments(path)) {
      found = here.stream().flatMap(schema -> below(schema, step).stream()).findFirst();
      List<Map<?, ?>> next = new ArrayList<>();
      here.forEach(schema -> below(schema, step).ifPresent(child -> gather(child, next)));
      here = next;
    }
    return found;
  }

  /** Returns whether the section at a path must have a key. */
  boolean requires(String path, String key) {
    return at(path).stream()
        .flatMap(schema -> all(schema).stream())
        .anyMatch(schema -> texts(schema, "required").contains(key));
  }

  /** Splits a path into segments, such as "reviews", "rapid", "limits", "[0]". */
  static List<String> segments(String path) {
    return path.isEmpty() ? List.of() : List.of(path.replace("[", ".[").split("\\.", -1));
  }

  Map<?, ?> definition(String name) {
    return map(Objects.requireNonNull(definitions.get(name), name));
  }

  /** Returns the name of the definition in the schema's {@code $ref}, if it has one. */
  static Optional<String> ref(Map<?, ?> schema) {
    return text(schema, "$ref").map(ref -> ref.substring(REF.length()));
  }

  /** Returns whether the named definition is a closed set of keys. */
  boolean isClosed(String name) {
    return definition(name).containsKey("unevaluatedProperties");
  }

  /** Returns the schema and every subschema that applies, or may apply, at the same position. */
  private List<Map<?, ?>> all(Map<?, ?> schema) {
    List<Map<?, ?>> all = new ArrayList<>();
    gather(schema, all);
    return all;
  }

  private void gather(Map<?, ?> schema, List<Map<?, ?>> all) {
    // Compared by identity, because hashing a schema visits everything below it.
    if (all.stream().noneMatch(seen -> seen == schema)) {
      all.add(schema);
      ref(schema).ifPresent(name -> gather(definition(name), all));
      Stream.of("allOf", "anyOf")
          .flatMap(key -> items(schema, key).stream())
          .forEach(subschema -> gather(subschema, all));
      Stream.of("then", "else")
          .flatMap(key -> keys(schema, key).stream())
          .forEach(subschema -> gather(subschema, all));
    }
  }

  private static Optional<Map<?, ?>> below(Map<?, ?> schema, String step) {
    if (step.startsWith("[")) {
      return keys(schema, "items");
    }
    return keys(schema, "properties")
        .flatMap(all -> keys(all, step))
        .filter(takes -> takes.containsKey("description"))
        .or(() -> keys(schema, "additionalProperties"));
  }

  static Optional<Map<?, ?>> keys(Map<?, ?> schema, String key) {
    return schema.get(key) instanceof Map<?, ?> below ? Optional.of(below) : Optional.empty();
  }

  static List<Map<?, ?>> items(Map<?, ?> schema, String key) {
    List<Map<?, ?>> all = new ArrayList<>();
    if (schema.get(key) instanceof List<?> items) {
      items.forEach(item -> all.add(map(item)));
    }
    return all;
  }

  static List<String> texts(Map<?, ?> schema, String key) {
    return schema.get(key) instanceof List<?> items
        ? items.stream().map(Object::toString).toList()
        : List.of();
  }

  static Optional<String> text(Map<?, ?> schema, String key) {
    return schema.get(key) instanceof String text ? Optional.of(text) : Optional.empty();
  }

  private static Map<?, ?> map(Object value) {
    return (Map<?, ?>) value;
  }
}
