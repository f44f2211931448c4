package org.candour.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.error.ErrorCollector;
import org.candour.config.yaml.BoundedYamlParser;
import org.candour.config.yaml.YamlNode;

/**
 * The published JSON Schema of a framework. A part is a closed definition in its {@code $defs}, one
 * that rejects unknown keys. The parser defines a framework's meaning, and tests verify that the
 * two agree.
 */
public final class FrameworkJsonSchema {
  private static final String FILE = "/frameworks/framework.schema.json";
  private static final String REF = "#/$defs/";

  private final YamlNode.Keys root;
  private final Map<String, YamlNode.Keys> definitions = new LinkedHashMap<>();

  private FrameworkJsonSchema(YamlNode.Keys root) {
    this.root = root;
    childSchemas(root, "$defs").forEach(definitions::put);
  }

  /** Returns the schema as published (JSON Schema draft 2020-12). */
  public static byte[] text() {
    try (InputStream in = FrameworkJsonSchema.class.getResourceAsStream(FILE)) {
      return Objects.requireNonNull(in, FILE).readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static FrameworkJsonSchema read() {
    return new FrameworkJsonSchema(
        BoundedYamlParser.parse(text(), new ErrorCollector()).orElseThrow().root());
  }

  /** Returns the parts by name, in schema order. */
  Map<String, YamlNode.Keys> parts() {
    Map<String, YamlNode.Keys> parts = new LinkedHashMap<>();
    definitions.forEach(
        (name, schema) -> {
          if (isClosed(schema)) {
            parts.put(name, schema);
          }
        });
    return parts;
  }

  static boolean isClosed(YamlNode.Keys schema) {
    return schema.at("unevaluatedProperties").isPresent();
  }

  YamlNode.Keys definition(String name) {
    return Objects.requireNonNull(definitions.get(name), name);
  }

  YamlNode.Keys root() {
    return root;
  }

  /** Returns the name of the definition that a schema refers to, if any. */
  static Optional<String> ref(YamlNode.Keys schema) {
    return text(schema, "$ref").map(ref -> ref.substring(REF.length()));
  }

  /** Returns the schema and every subschema that may apply at the same location. */
  List<YamlNode.Keys> applicableSchemas(YamlNode.Keys schema) {
    List<YamlNode.Keys> all = new ArrayList<>();
    gather(schema, all);
    return all;
  }

  private void gather(YamlNode.Keys schema, List<YamlNode.Keys> all) {
    // A set would hash everything below each schema, whereas unequal locations differ at once.
    if (!all.contains(schema)) {
      all.add(schema);
      subschemas(schema).forEach(keys -> gather(keys, all));
    }
  }

  /** Returns the schemas that this one references or composes at the same location. */
  Stream<YamlNode.Keys> subschemas(YamlNode.Keys schema) {
    return Stream.of(
            ref(schema).map(this::definition).stream(),
            Stream.of("allOf", "anyOf", "oneOf").flatMap(key -> items(schema, key).stream()),
            Stream.of("then", "else")
                .flatMap(key -> schema.at(key).stream())
                .map(YamlNode.Keys.class::cast))
        .flatMap(keys -> keys);
  }

  /**
   * Returns a part's keys with their schemas. If several alternatives define a key, the first is
   * used.
   */
  Map<String, YamlNode.Keys> keys(YamlNode.Keys part) {
    Map<String, YamlNode.Keys> keys = new LinkedHashMap<>();
    applicableSchemas(part)
        .forEach(
            schema ->
                childSchemas(schema, "properties")
                    .forEach(
                        (key, takes) -> {
                          if (text(takes, "description").isPresent()) {
                            keys.putIfAbsent(key, takes);
                          }
                        }));
    return keys;
  }

  static Map<String, YamlNode.Keys> childSchemas(YamlNode.Keys schema, String key) {
    Map<String, YamlNode.Keys> below = new LinkedHashMap<>();
    if (schema.at(key).orElse(null) instanceof YamlNode.Keys keys) {
      keys.entries().forEach((name, entry) -> below.put(name, (YamlNode.Keys) entry.value()));
    }
    return below;
  }

  static List<YamlNode.Keys> items(YamlNode.Keys schema, String key) {
    List<YamlNode.Keys> all = new ArrayList<>();
    if (schema.at(key).orElse(null) instanceof YamlNode.Items items) {
      items.items().forEach(item -> all.add((YamlNode.Keys) item));
    }
    return all;
  }

  static List<String> texts(YamlNode.Keys schema, String key) {
    List<String> all = new ArrayList<>();
    if (schema.at(key).orElse(null) instanceof YamlNode.Items items) {
      items.items().forEach(item -> all.add(((YamlNode.Text) item).text()));
    }
    return all;
  }

  static Optional<String> text(YamlNode.Keys schema, String key) {
    return schema.at(key).orElse(null) instanceof YamlNode.Text text
        ? Optional.of(text.text())
        : Optional.empty();
  }
}
