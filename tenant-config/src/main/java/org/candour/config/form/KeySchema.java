package org.candour.config.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.form.FormField.Kind;

/**
 * The kind of value that a key accepts, according to the schema.
 *
 * @param part the schema definition of its section or sections, if it holds any
 * @param plain the keywords allowed instead of a section, such as "not set"; "*" for any text
 */
record KeySchema(Kind kind, Optional<String> part, List<String> plain, List<String> words) {
  private static final Set<String> AMOUNTS = Set.of("amount", "amount of days");
  private static final String ANY = "*";
  private static final String EVENTS = "several events";

  static KeySchema of(SchemaNavigator schemaNavigator, Map<?, ?> schema) {
    SchemaWalker reading = new SchemaWalker(schemaNavigator);
    reading.read(schema);
    return reading.takes(
        SchemaNavigator.texts(schema, "x-names").stream()
            .anyMatch(name -> !name.equals("numbers")));
  }

  /** Returns whether any text is allowed instead of a section. */
  boolean allowsText() {
    return plain.contains(ANY);
  }

  private static final class SchemaWalker {
    private final SchemaNavigator navigator;
    private final List<String> refs = new ArrayList<>();
    private final List<String> consts = new ArrayList<>();
    private final List<String> words = new ArrayList<>();
    private boolean several;
    private boolean named;

    SchemaWalker(SchemaNavigator navigator) {
      this.navigator = navigator;
    }

    void read(Map<?, ?> schema) {
      SchemaNavigator.text(schema, "const").ifPresent(consts::add);
      words.addAll(SchemaNavigator.texts(schema, "enum"));
      SchemaNavigator.ref(schema).ifPresent(name -> ref(name));
      SchemaNavigator.items(schema, "anyOf").forEach(alternative -> read(alternative));
      SchemaNavigator.keys(schema, "items")
          .ifPresent(
              itemSchema -> {
                several = true;
                read(itemSchema);
              });
      SchemaNavigator.keys(schema, "additionalProperties")
          .ifPresent(
              valueSchema -> {
                named = true;
                read(valueSchema);
              });
      if (SchemaNavigator.text(schema, "type").orElse("").equals("string")
          && !schema.containsKey("enum")
          && !schema.containsKey("const")) {
        refs.add("text");
      }
    }

    private void ref(String name) {
      if (navigator.isClosed(name) || AMOUNTS.contains(name) || name.equals("test of facts")) {
        refs.add(name);
      } else if (name.equals("yes or no") || name.equals("day")) {
        refs.add(name);
      } else {
        read(navigator.definition(name));
        if (navigator.definition(name).containsKey("pattern")) {
          refs.add("text");
        }
      }
    }

    KeySchema takes(boolean chooses) {
      Optional<String> part = refs.stream().filter(SchemaWalker::isPart).findFirst();
      List<String> plain = new ArrayList<>(consts);
      if (part.isPresent() && refs.contains("text")) {
        plain.add(ANY);
      }
      return new KeySchema(kind(part, chooses), part, plain, words.stream().distinct().toList());
    }

    private static boolean isPart(String name) {
      return !name.equals("test of facts")
          && !Set.of("text", "yes or no", "day").contains(name)
          && !AMOUNTS.contains(name);
    }

    private Kind kind(Optional<String> part, boolean chooses) {
      if (refs.contains("test of facts")) {
        return Kind.CASES;
      }
      if (part.equals(Optional.of(EVENTS)) && chooses) {
        return several ? Kind.NAMES : Kind.NAME;
      }
      if (part.isPresent()) {
        return several || named ? Kind.PARTS : Kind.PART;
      }
      if (!words.isEmpty() && refs.stream().noneMatch("text"::equals)) {
        return several ? Kind.WORDS : Kind.WORD;
      }
      if (refs.contains("yes or no") && refs.size() == 1) {
        return Kind.YES_NO;
      }
      if (refs.contains("day")) {
        return Kind.DAY;
      }
      if (refs.stream().allMatch(AMOUNTS::contains) && !refs.isEmpty()) {
        return Kind.AMOUNT;
      }
      if (named) {
        return several ? Kind.STEPS : refs.contains("text") ? Kind.LABELS : Kind.TEXT_ONLY;
      }
      return chooses ? several ? Kind.NAMES : Kind.NAME : several ? Kind.LINES : Kind.TEXT;
    }
  }
}
