package org.candour.config.form;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.config.form.FormField.Kind;

/**
 * The sections in one collection, listed for the user to choose from.
 *
 * @param title the heading
 * @param what the name of a new item, such as "a seat"; empty if none can be added
 */
public record PolicySectionList(String title, List<Line> lines, String what) {
  private static final int MAX_SUMMARY_LENGTH = 160;

  /**
   * One section in the list.
   *
   * @param sub a short summary of its content
   * @param alone whether it is the only member and so has the collection's own path
   */
  public record Line(String at, String name, String sub, boolean alone, boolean removable) {}

  public PolicySectionList {
    lines = List.copyOf(lines);
  }

  /** Lists the sections at a path, or the policy's top-level sections for the root. */
  public static PolicySectionList of(EditablePolicy policy, String at) {
    if (at.isEmpty()) {
      return topLevel();
    }
    SchemaNavigator navigator = SchemaNavigator.published();
    Map<?, ?> schema = navigator.at(at).orElse(Map.of());
    KeySchema keySchema = KeySchema.of(navigator, schema);
    String title =
        SchemaNavigator.text(schema, "title")
            .orElse(ReferenceOptions.humanise(EditablePolicy.lastSegment(at)));
    String what = keySchema.part().map(PolicySectionActions::nameWithArticle).orElse("one more");
    Object value = policy.layout().value(at).orElse(List.of());
    List<Line> lines = new ArrayList<>();
    if (EditablePolicy.lastSegment(at).equals("limits")) {
      String step = EditablePolicy.parentPath(at);
      InlineTimeLimit.pathIn(policy, step)
          .ifPresent(own -> lines.add(line(policy, own, limit(policy, own), "", false)));
    }
    if (value instanceof List<?> items) {
      for (int i = 0; i < items.size(); i++) {
        lines.add(line(policy, at + "[" + i + "]", items.get(i), "", false));
      }
    } else if (value instanceof Map<?, ?> map && schema.containsKey("additionalProperties")) {
      map.forEach(
          (key, member) -> lines.add(line(policy, at + "." + key, member, (String) key, false)));
    } else if (value instanceof Map<?, ?> soleMember) {
      lines.add(line(policy, at, soleMember, "", true));
    }
    return new PolicySectionList(title, lines, what);
  }

  /** Returns the entries of a step's inline time limit. */
  private static Map<String, Object> limit(EditablePolicy policy, String own) {
    Map<String, Object> keys = new LinkedHashMap<>(policy.keys(EditablePolicy.parentPath(own)));
    keys.keySet()
        .retainAll(
            InlineTimeLimit.paths(policy, own).stream().map(EditablePolicy::lastSegment).toList());
    return keys;
  }

  private static PolicySectionList topLevel() {
    List<Line> lines =
        FormFieldFactory.of("framework").all().stream()
            .filter(field -> field.first() && field.kind() != Kind.TEXT_ONLY)
            .map(field -> new Line(field.key(), field.label(), "", false, false))
            .toList();
    return new PolicySectionList("Names and lists", lines, "");
  }

  private static Line line(
      EditablePolicy policy, String at, Object section, String key, boolean alone) {
    Optional<String> name = ReferenceOptions.name(section);
    String summary = summarise(policy, section);
    return new Line(
        at,
        name.orElse(key.isEmpty() ? summary : ReferenceOptions.humanise(key)),
        name.isEmpty() ? "" : summary,
        alone,
        true);
  }

  /** Summarises a section, with display names in place of ids. */
  private static String summarise(EditablePolicy policy, Object section) {
    if (!(section instanceof Map<?, ?> map)) {
      return "";
    }
    String summary =
        map.entrySet().stream()
            .filter(e -> e.getValue() instanceof String && !OMITTED_KEYS.contains(e.getKey()))
            .map(
                e ->
                    e.getKey()
                        + " "
                        + policy
                            .lexicon()
                            .displayName((String) e.getValue())
                            .orElse((String) e.getValue()))
            .collect(Collectors.joining(", "));
    return summary.length() > MAX_SUMMARY_LENGTH
        ? summary.substring(0, MAX_SUMMARY_LENGTH) + "…"
        : ReferenceOptions.capitalise(summary);
  }

  private static final List<String> OMITTED_KEYS =
      List.of(
          "name",
          "duty",
          "decision",
          "endorsement",
          "says",
          "rule",
          "cites",
          "level",
          "assumed",
          "personal");
}
