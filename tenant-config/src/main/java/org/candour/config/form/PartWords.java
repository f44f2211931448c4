package org.candour.config.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.candour.config.form.Blank.Kind;

/**
 * Describes a policy section and the actions available on it as a whole.
 *
 * @param what its kind, such as "a seat"; empty if it has no form
 * @param removable whether it is a removable member of a collection
 * @param adds the items that can be added to it
 */
public record PartWords(String what, boolean removable, List<Add> adds) {
  /** An item that can be added, such as "a question". */
  public record Add(String what, String at) {}

  public PartWords {
    adds = List.copyOf(adds);
  }

  /** Describes the section at a path, whether or not it exists yet. */
  public static PartWords of(Manuscript text, String at) {
    Optional<Map<?, ?>> schema = at.isEmpty() ? Optional.empty() : Grammar.published().at(at);
    Optional<Takes> takes = schema.map(its -> Takes.of(Grammar.published(), its));
    Optional<String> part = takes.flatMap(Takes::part);
    if (part.isEmpty()) {
      return new PartWords("", false, List.of());
    }
    List<Add> adds = new ArrayList<>();
    if (takes.get().kind() == Kind.PARTS) {
      adds.add(new Add(a(part.get()), at));
      return new PartWords("", false, adds);
    }
    for (Blank blank : Blanks.of(part.get()).all()) {
      if (blank.kind() == Kind.PARTS && blank.first()) {
        String below = Manuscript.below(at, blank.key());
        Grammar.published()
            .at(below)
            .flatMap(its -> Takes.of(Grammar.published(), its).part())
            .ifPresent(its -> adds.add(new Add(a(its), below)));
      }
    }
    return new PartWords(a(part.get()), text.listed(at), adds);
  }

  /**
   * Returns the schema definition name of the section at a path, or of the members of the
   * collection there.
   */
  public static Optional<String> part(String at) {
    return Grammar.published()
        .at(at)
        .flatMap(schema -> Takes.of(Grammar.published(), schema).part());
  }

  /** Returns the display name of a schema definition, such as "a seat". */
  public static String a(String part) {
    if (part.equals(Blanks.LIMIT)) {
      return a("limit"); // A limit written inline in a step.
    }
    String title =
        Grammar.text(Grammar.published().definition(part), "title").orElse(Lexicon.start(part));
    return title.substring(0, 1).toLowerCase(Locale.UK) + title.substring(1);
  }

  public boolean asked() {
    return !what.isEmpty();
  }
}
