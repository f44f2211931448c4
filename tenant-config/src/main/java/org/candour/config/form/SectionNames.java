package org.candour.config.form;

import java.util.List;
import java.util.Optional;
import org.candour.config.schema.FrameworkSchema;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.rule.Sentence;

/** The names by which the editor shows the sections of a policy. */
public final class SectionNames {

  private SectionNames() {}

  /** Returns the name that a section gives itself, if it has one. */
  public static Optional<String> title(PolicyNode section) {
    return KeyGroup.TITLES.keys().stream()
        .flatMap(key -> section.findText(key).stream())
        .findFirst();
  }

  /** Returns a section's title, its rule's wording, or the section itself if it is a text. */
  public static Optional<String> name(PolicyNode section) {
    return section.isText()
        ? Optional.of(section.text())
        : title(section).or(() -> section.findText("says"));
  }

  /** Returns a section's name, or else its id in words. */
  static String label(PolicyNode section) {
    return name(section).orElseGet(() -> humanise(section.key()));
  }

  /** Returns the name of a collection's member, or else its id. */
  public static String nameOf(PolicyNode collection, String id) {
    return name(collection.get(id)).orElse(id);
  }

  /** Returns the names of all a collection's members except one. */
  public static List<String> namesExcept(PolicyNode collection, String id) {
    return collection.keys().stream()
        .filter(other -> !other.equals(id))
        .map(other -> nameOf(collection, other))
        .toList();
  }

  /** Returns the display name of a schema definition, such as "a member". */
  public static String nameWithArticle(String part) {
    return Sentence.uncapitalise(
        FrameworkSchema.definition(part).findText("title").orElse(humanise(part)));
  }

  /** Returns the kind of section at a path, such as "a member"; empty if it is a single value. */
  public static Optional<String> kindAt(PolicyPath at) {
    return KeySchema.at(at).part().map(SectionNames::nameWithArticle);
  }

  /** Turns an id into capitalised words. */
  static String humanise(String id) {
    return Sentence.capitalise(id.replace('-', ' '));
  }
}
