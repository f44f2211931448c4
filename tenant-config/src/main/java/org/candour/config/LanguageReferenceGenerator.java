package org.candour.config;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.config.schema.FrameworkSchema;
import org.candour.config.tree.PolicyNode;
import org.candour.domain.rule.Sentence;

/**
 * Generates the reference page of the framework language from its JSON Schema. It has a section for
 * each part, giving each key's type, whether it is required, its purpose and an example.
 */
public final class LanguageReferenceGenerator {

  private LanguageReferenceGenerator() {}

  /** Returns the page as Markdown. */
  public static String markdown() {
    return new LanguageReferenceGenerator().page();
  }

  private String page() {
    return "# The framework language\n\nEvery value is read as text: `no` and"
        + " `2026-04-01` are not converted to other types. Keys can be in any order."
        + " Where a list is expected, a single value counts as a list of one.\n"
        + FrameworkSchema.parts().values().stream()
            .map(this::section)
            .collect(Collectors.joining());
  }

  private String section(PolicyNode part) {
    return "\n## "
        + title(part)
        + "\n\n"
        + description(part)
        + "\n\n| key | takes | needed | what it is | for example |\n|---|---|---|---|---|\n"
        + FrameworkSchema.keys(part).entrySet().stream()
            .map(e -> row(part, e.getKey(), e.getValue()))
            .collect(Collectors.joining());
  }

  private String row(PolicyNode part, String key, PolicyNode schema) {
    String example =
        schema.texts("examples").stream()
            .findFirst()
            .map(line -> "`" + key + ": " + line + "`")
            .orElse("");
    return List.of(
                "`" + key + "`",
                typeText(schema),
                requirementText(part, key),
                description(schema),
                example)
            .stream()
            .map(cell -> cell.replace("|", "\\|"))
            .collect(Collectors.joining(" | ", "| ", " |"))
        + "\n";
  }

  /** Returns whether a key is required always, only in one form of the part, or never. */
  private String requirementText(PolicyNode part, String key) {
    if (isAlwaysRequired(part, key)) {
      return "yes";
    }
    boolean sometimes =
        FrameworkSchema.applicable(List.of(part)).stream()
            .filter(subschema -> subschema.get("properties").has(key))
            .anyMatch(subschema -> subschema.texts("required").contains(key));
    return sometimes ? "in this form" : "no";
  }

  private boolean isAlwaysRequired(PolicyNode part, String key) {
    return part.texts("required").contains(key)
        || part.items("allOf").stream().anyMatch(subschema -> isAlwaysRequired(subschema, key))
        || FrameworkSchema.ref(part)
            .map(FrameworkSchema::definition)
            .map(subschema -> isAlwaysRequired(subschema, key))
            .orElse(false);
  }

  private String typeText(PolicyNode schema) {
    Optional<String> ref = FrameworkSchema.ref(schema);
    if (ref.isPresent()) {
      return named(FrameworkSchema.definition(ref.get()));
    }
    Optional<String> only = schema.findText("const");
    if (only.isPresent()) {
      return "“" + only.get() + "”";
    }
    List<String> words = schema.texts("enum");
    if (!words.isEmpty()) {
      return words.stream().map(w -> "“" + w + "”").collect(Collectors.joining(", "));
    }
    List<PolicyNode> forms = schema.items("anyOf");
    return forms.isEmpty()
        ? plain(schema)
        : forms.stream().map(this::typeText).distinct().collect(Collectors.joining(" or "));
  }

  private String named(PolicyNode definition) {
    Optional<String> title = definition.findText("title");
    return title
        .map(
            t ->
                "["
                    + Sentence.uncapitalise(t)
                    + "](#"
                    + t.toLowerCase(Locale.UK).replace(' ', '-')
                    + ")")
        .orElseGet(() -> Sentence.uncapitalise(description(definition).replaceFirst("\\.$", "")));
  }

  private String plain(PolicyNode schema) {
    if (schema.get("items").isMapping()) {
      return "a list, each " + typeText(schema.get("items"));
    }
    if (schema.get("additionalProperties").isMapping()) {
      return "ids, each with " + typeText(schema.get("additionalProperties"));
    }
    return schema.get("type").is("string") ? "text" : "a whole number";
  }

  private static String title(PolicyNode part) {
    return part.text("title");
  }

  private static String description(PolicyNode schema) {
    return schema.text("description");
  }
}
