package org.candour.config.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.config.form.FormField.Kind;
import org.candour.config.schema.FrameworkSchema;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

/**
 * The kind of value that a key accepts, according to the schema.
 *
 * @param part the schema definition of its section or sections, if it holds any
 * @param plain the keywords allowed instead of a section, such as "not set"
 */
record KeySchema(Kind kind, Optional<String> part, List<String> plain, List<String> words) {
  private static final Set<String> AMOUNTS = Set.of("amount", "amount of days");

  private static final String EVENTS = "several events";

  static KeySchema at(PolicyPath path) {
    return of(FrameworkSchema.at(path));
  }

  static KeySchema of(PolicyNode schema) {
    SchemaWalker reading = new SchemaWalker();
    reading.read(schema);
    return reading.takes(
        schema.texts("x-names").stream().anyMatch(name -> !name.equals("numbers")));
  }

  private static final class SchemaWalker {

    private final List<String> refs = new ArrayList<>();
    private final List<String> consts = new ArrayList<>();
    private final List<String> words = new ArrayList<>();
    private boolean several;
    private boolean named;

    void read(PolicyNode schema) {
      schema.findText("const").ifPresent(consts::add);
      words.addAll(schema.texts("enum"));
      FrameworkSchema.ref(schema).ifPresent(name -> ref(name));
      schema.items("anyOf").forEach(alternative -> read(alternative));
      schema
          .findMapping("items")
          .ifPresent(
              itemSchema -> {
                several = true;
                read(itemSchema);
              });
      schema
          .findMapping("additionalProperties")
          .ifPresent(
              valueSchema -> {
                named = true;
                read(valueSchema);
              });
      if (schema.text("type").equals("string") && !schema.has("enum") && !schema.has("const")) {
        refs.add("text");
      }
    }

    private void ref(String name) {
      if (FrameworkSchema.isClosed(name)
          || AMOUNTS.contains(name)
          || name.equals("test of facts")) {
        refs.add(name);
      } else if (name.equals("yes or no") || name.equals("day")) {
        refs.add(name);
      } else {
        read(FrameworkSchema.definition(name));
        if (FrameworkSchema.definition(name).has("pattern")) {
          refs.add("text");
        }
      }
    }

    KeySchema takes(boolean chooses) {
      Optional<String> part = refs.stream().filter(SchemaWalker::isPart).findFirst();

      return new KeySchema(
          kind(part, chooses), part, List.copyOf(consts), words.stream().distinct().toList());
    }

    private static boolean isPart(String name) {
      return !name.equals("test of facts")
          && !Set.of("text", "yes or no", "day", "answered date").contains(name)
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
        return refs.contains("text") ? Kind.LABELS : Kind.TEXT_ONLY;
      }
      if (chooses) {
        return several ? Kind.NAMES : Kind.NAME;
      }
      return several ? Kind.LINES : Kind.TEXT;
    }
  }
}
