package org.candour.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.config.yaml.YamlNode;

/**
 * Generates the reference page of the framework language from its JSON Schema. It has a section for
 * each part, giving each key's type, whether it is required, its purpose and an example.
 */
public final class LanguageReferenceGenerator {
  private final FrameworkJsonSchema schema = FrameworkJsonSchema.read();

  private LanguageReferenceGenerator() {}

  /** Returns the page as Markdown. */
  public static String markdown() {
    return new LanguageReferenceGenerator().page();
  }

  private String page() {
    return "# The framework language\n\nEvery value is read as text: `no` and"
        + " `2026-04-01` are not converted to other types. Keys can be in any order."
        + " Where a list is expected, a single value counts as a list of one.\n"
        + schema.parts().values().stream().map(this::section).collect(Collectors.joining());
  }

  private String section(YamlNode.Keys part) {
    return "\n## "
        + title(part)
        + "\n\n"
        + description(part)
        + "\n\n| key | takes | needed | what it is | for example |\n|---|---|---|---|---|\n"
        + schema.keys(part).entrySet().stream()
            .map(e -> row(part, e.getKey(), e.getValue()))
            .collect(Collectors.joining());
  }

  private String row(YamlNode.Keys part, String key, YamlNode.Keys takes) {
    String example =
        FrameworkJsonSchema.texts(takes, "examples").stream()
            .findFirst()
            .map(line -> "`" + key + ": " + line + "`")
            .orElse("");
    return List.of(
                "`" + key + "`",
                typeText(takes),
                requirementText(part, key),
                description(takes),
                example)
            .stream()
            .map(cell -> cell.replace("|", "\\|"))
            .collect(Collectors.joining(" | ", "| ", " |"))
        + "\n";
  }

  /** Returns whether a key is required always, only in one form of the part, or never. */
  private String requirementText(YamlNode.Keys part, String key) {
    if (isAlwaysRequired(part, key)) {
      return "yes";
    }
    boolean sometimes =
        schema.applicableSchemas(part).stream()
            .filter(s -> FrameworkJsonSchema.childSchemas(s, "properties").containsKey(key))
            .anyMatch(s -> FrameworkJsonSchema.texts(s, "required").contains(key));
    return sometimes ? "in this form" : "no";
  }

  private boolean isAlwaysRequired(YamlNode.Keys part, String key) {
    return FrameworkJsonSchema.texts(part, "required").contains(key)
        || FrameworkJsonSchema.items(part, "allOf").stream().anyMatch(s -> isAlwaysRequired(s, key))
        || FrameworkJsonSchema.ref(part)
            .map(schema::definition)
            .map(s -> isAlwaysRequired(s, key))
            .orElse(false);
  }

  private String typeText(YamlNode.Keys takes) {
    Optional<String> ref = FrameworkJsonSchema.ref(takes);
    if (ref.isPresent()) {
      return named(schema.definition(ref.get()));
    }
    Optional<String> only = FrameworkJsonSchema.text(takes, "const");
    if (only.isPresent()) {
      return "“" + only.get() + "”";
    }
    List<String> words = FrameworkJsonSchema.texts(takes, "enum");
    if (!words.isEmpty()) {
      return words.stream().map(w -> "“" + w + "”").collect(Collectors.joining(", "));
    }
    List<YamlNode.Keys> forms = FrameworkJsonSchema.items(takes, "anyOf");
    return forms.isEmpty()
        ? plain(takes)
        : forms.stream().map(this::typeText).distinct().collect(Collectors.joining(" or "));
  }

  private String named(YamlNode.Keys definition) {
    Optional<String> title = FrameworkJsonSchema.text(definition, "title");
    return title
        .map(t -> "[" + uncapitalise(t) + "](#" + t.toLowerCase(Locale.UK).replace(' ', '-') + ")")
        .orElseGet(() -> uncapitalise(description(definition).replaceFirst("\\.$", "")));
  }

  private String plain(YamlNode.Keys takes) {
    List<String> parts = new ArrayList<>();
    if (takes.at("items").orElse(null) instanceof YamlNode.Keys item) {
      parts.add("a list, each " + typeText(item));
    } else if (takes.at("additionalProperties").orElse(null) instanceof YamlNode.Keys each) {
      parts.add("ids, each with " + typeText(each));
    } else {
      parts.add(
          FrameworkJsonSchema.text(takes, "type").filter("string"::equals).isPresent()
              ? "text"
              : "a whole number");
    }
    return String.join(" ", parts);
  }

  private static String title(YamlNode.Keys part) {
    return FrameworkJsonSchema.text(part, "title").orElse("");
  }

  private static String description(YamlNode.Keys schema) {
    return FrameworkJsonSchema.text(schema, "description").orElse("");
  }

  private static String uncapitalise(String text) {
    return text.isEmpty() ? text : text.substring(0, 1).toLowerCase(Locale.UK) + text.substring(1);
  }
}
