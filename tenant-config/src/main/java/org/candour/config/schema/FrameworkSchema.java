package org.candour.config.schema;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.schema.FailsafeSchema;
import org.snakeyaml.engine.v2.schema.JsonSchema;
import org.snakeyaml.engine.v2.schema.Schema;

/**
 * Looks up what {@code framework.schema.yaml} allows at each position in a framework. A part is a
 * closed definition in its {@code $defs}, one that rejects unknown keys. The parser defines a
 * framework's meaning, and tests verify that the two agree.
 *
 * <p>The nodes are shared between threads, and must not be edited.
 */
public final class FrameworkSchema {

  private static final String FILE = "/frameworks/framework.schema.yaml";
  private static final String REF = "#/$defs/";
  private static final String GROUPS = "x-key-groups";

  /** Every scalar is read as text, as it is in a framework. */
  private static final PolicyNode ROOT = load(new FailsafeSchema());

  private static final PolicyNode DEFINITIONS = ROOT.get("$defs");
  private static final Map<KeyGroup, List<String>> KEYS_BY_GROUP =
      Stream.of(KeyGroup.values())
          .collect(Collectors.toMap(group -> group, FrameworkSchema::readGroup));

  private FrameworkSchema() {}

  private static PolicyNode load(Schema scalarTypes) {
    try (InputStream in =
        Objects.requireNonNull(FrameworkSchema.class.getResourceAsStream(FILE), FILE)) {
      return PolicyNode.of(
          new Load(LoadSettings.builder().setSchema(scalarTypes).build()).loadFromInputStream(in));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> readGroup(KeyGroup group) {
    String name = group.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return ROOT.get(GROUPS)
        .get(name)
        .descendants()
        .filter(PolicyNode::isText)
        .map(PolicyNode::text)
        .toList();
  }

  static List<String> keysOf(KeyGroup group) {
    return Objects.requireNonNull(KEYS_BY_GROUP.get(group));
  }

  /**
   * Reads the schema for publication: with its numbers and booleans, and without the key groups.
   */
  public static PolicyNode readPublished() {
    return load(new JsonSchema()).remove(GROUPS);
  }

  public static PolicyNode root() {
    return ROOT;
  }

  public static PolicyNode definition(String name) {
    return DEFINITIONS
        .findMapping(name)
        .orElseThrow(() -> new IllegalArgumentException("The schema does not define " + name));
  }

  /** Returns the parts by name, in schema order. */
  public static Map<String, PolicyNode> parts() {
    Map<String, PolicyNode> parts = new LinkedHashMap<>();
    DEFINITIONS.keys().stream()
        .filter(FrameworkSchema::isClosed)
        .forEach(name -> parts.put(name, definition(name)));
    return parts;
  }

  /** Returns whether the named definition is a closed set of keys. */
  public static boolean isClosed(String name) {
    return definition(name).has("unevaluatedProperties");
  }

  /** Returns the name of the definition that a schema refers to, if any. */
  public static Optional<String> ref(PolicyNode schema) {
    return schema.findText("$ref").map(ref -> ref.substring(REF.length()));
  }

  /**
   * Returns the schema of the key at a path in a framework, which is missing if the key is unknown.
   */
  public static PolicyNode at(PolicyPath path) {
    List<PolicyNode> candidates = List.of(definition("framework"));
    for (String segment : path.segments()) {
      candidates =
          applicable(candidates).stream()
              .map(schema -> below(schema, segment))
              .filter(PolicyNode::isMapping)
              .toList();
    }
    return candidates.isEmpty() ? PolicyNode.MISSING : candidates.get(0);
  }

  private static PolicyNode below(PolicyNode schema, String segment) {
    if (segment.startsWith("[")) {
      return schema.get("items");
    }
    PolicyNode property = schema.get("properties").get(segment);
    return property.has("description") ? property : schema.get("additionalProperties");
  }

  /** Returns whether the section at a path must have a key. */
  public static boolean requires(PolicyPath path, String key) {
    return applicable(List.of(at(path))).stream()
        .anyMatch(schema -> schema.texts("required").contains(key));
  }

  /** Returns whether the members of the collection at a path have ids, rather than form a list. */
  public static boolean isKeyedById(PolicyPath path) {
    return at(path).has("additionalProperties");
  }

  /**
   * Returns a part's keys with their schemas. If several alternatives define a key, the first is
   * used.
   */
  public static Map<String, PolicyNode> keys(PolicyNode part) {
    Map<String, PolicyNode> keys = new LinkedHashMap<>();
    for (PolicyNode schema : applicable(List.of(part))) {
      for (PolicyNode property : schema.get("properties").children()) {
        if (property.has("description")) {
          keys.putIfAbsent(property.key(), property);
        }
      }
    }
    return keys;
  }

  /** Returns the schemas and every subschema that applies, or may apply, at the same position. */
  public static List<PolicyNode> applicable(List<PolicyNode> schemas) {
    // Compared by identity, because hashing a schema visits everything below it.
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    List<PolicyNode> all = new ArrayList<>();
    schemas.forEach(schema -> gather(schema, seen, all));
    return all;
  }

  private static void gather(PolicyNode schema, Set<Object> seen, List<PolicyNode> all) {
    if (!schema.isMapping() || !seen.add(schema.value())) {
      return;
    }
    all.add(schema);
    ref(schema).ifPresent(name -> gather(definition(name), seen, all));
    for (String keyword : List.of("allOf", "anyOf", "oneOf", "then", "else")) {
      schema.items(keyword).forEach(subschema -> gather(subschema, seen, all));
    }
  }
}
