package org.candour.config.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.config.schema.FrameworkSchema;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.rule.Sentence;

/**
 * The sections in one collection, listed for the user to choose from.
 *
 * @param title the heading
 * @param itemName the name of a new item, such as "a seat"
 */
public record PolicySectionList(String title, List<Line> lines, String itemName) {
  private static final int MAX_SUMMARY_LENGTH = 320;

  /**
   * One section in the list.
   *
   * @param sub a short summary of its content
   * @param alone whether it is the only member and so has the collection's own path
   */
  public record Line(String at, String name, String sub, boolean alone) {}

  public PolicySectionList {
    lines = List.copyOf(lines);
  }

  /** Lists the sections at a path. */
  public static PolicySectionList of(EditablePolicy policy, String at) {

    PolicyPath path = PolicyPath.of(at);
    PolicyNode schema = FrameworkSchema.at(path);
    PolicyNode collection = policy.at(path);
    List<Line> lines = new ArrayList<>();
    if (collection.isList()) {
      collection.items().forEach(item -> lines.add(line(policy, item, "", false)));
    } else if (FrameworkSchema.isKeyedById(path)) {
      collection.children().forEach(member -> lines.add(line(policy, member, member.key(), false)));
    } else if (collection.isMapping()) {
      lines.add(line(policy, collection, "", true));
    }
    return new PolicySectionList(
        schema.findText("title").orElse(SectionNames.humanise(path.key())),
        lines,
        SectionNames.kindAt(path).orElse("one more"));
  }

  private static Line line(EditablePolicy policy, PolicyNode section, String key, boolean alone) {
    Optional<String> name = SectionNames.name(section);
    String summary = summarise(policy, section);
    return new Line(
        section.path().text(),
        name.orElse(key.isEmpty() ? summary : SectionNames.humanise(key)),
        name.isEmpty() ? "" : summary,
        alone);
  }

  /** Summarises a section, with display names in place of ids. */
  private static String summarise(EditablePolicy policy, PolicyNode section) {
    String summary =
        section.children().stream()
            .filter(child -> child.isText() && !OMITTED_KEYS.contains(child.key()))
            .filter(child -> !SectionNames.name(section).equals(Optional.of(child.text())))
            .map(child -> setting(policy, child))
            .collect(Collectors.joining(". "));
    return summary.length() > MAX_SUMMARY_LENGTH
        ? summary.substring(0, MAX_SUMMARY_LENGTH) + "…"
        : Sentence.capitalise(summary);
  }

  /** Words a setting as its form does: the question, then the answer. */
  private static String setting(EditablePolicy policy, PolicyNode setting) {
    String label =
        FrameworkSchema.at(setting.path())
            .findText("title")
            .orElse(SectionNames.humanise(setting.key()));
    String value = policy.lexicon().displayName(setting.text()).orElse(setting.text());
    return label
        + (label.endsWith("?") ? " " : ": ")
        + Sentence.capitalise(value).replaceFirst("\\.$", "");
  }

  private static final List<String> OMITTED_KEYS =
      List.of("name", "says", "rule", "cites", "level", "assumed", "personal");
}
