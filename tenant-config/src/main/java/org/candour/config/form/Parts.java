package org.candour.config.form;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.config.form.Blank.Kind;

/**
 * The sections in one collection, listed for the user to choose from.
 *
 * @param title the heading
 * @param what the name of a new item, such as "a seat"; empty if none can be added
 */
public record Parts(String title, List<Line> lines, String what) {
  private static final int LONGEST = 160;

  /**
   * One section in the list.
   *
   * @param sub a short summary of its content
   * @param alone whether it is the only member and so has the collection's own path
   */
  public record Line(String at, String name, String sub, boolean alone, boolean removable) {}

  public Parts {
    lines = List.copyOf(lines);
  }

  /** Lists the sections at a path, or the policy's top-level sections for the root. */
  public static Parts of(Manuscript text, String at) {
    if (at.isEmpty()) {
      return whole();
    }
    Grammar grammar = Grammar.published();
    Map<?, ?> schema = grammar.at(at).orElse(Map.of());
    Takes takes = Takes.of(grammar, schema);
    String title = Grammar.text(schema, "title").orElse(Lexicon.start(Manuscript.last(at)));
    String what = takes.part().map(PartWords::a).orElse("one more");
    Object value = text.layout().value(at).orElse(List.of());
    List<Line> lines = new ArrayList<>();
    if (Manuscript.last(at).equals("limits")) {
      String step = Manuscript.above(at);
      OwnLimit.in(text, step)
          .ifPresent(own -> lines.add(line(text, own, limit(text, own), "", false)));
    }
    if (value instanceof List<?> items) {
      for (int i = 0; i < items.size(); i++) {
        lines.add(line(text, at + "[" + i + "]", items.get(i), "", false));
      }
    } else if (value instanceof Map<?, ?> map && schema.containsKey("additionalProperties")) {
      map.forEach((key, one) -> lines.add(line(text, at + "." + key, one, (String) key, false)));
    } else if (value instanceof Map<?, ?> one) {
      lines.add(line(text, at, one, "", true));
    }
    return new Parts(title, lines, what);
  }

  /** Returns the entries of a step's inline time limit. */
  private static Map<String, Object> limit(Manuscript text, String own) {
    Map<String, Object> keys = new LinkedHashMap<>(text.keys(Manuscript.above(own)));
    keys.keySet().retainAll(OwnLimit.paths(text, own).stream().map(Manuscript::last).toList());
    return keys;
  }

  private static Parts whole() {
    List<Line> lines =
        Blanks.of("framework").all().stream()
            .filter(blank -> blank.first() && blank.kind() != Kind.TEXT_ONLY)
            .map(blank -> new Line(blank.key(), blank.label(), "", false, false))
            .toList();
    return new Parts("Names and lists", lines, "");
  }

  private static Line line(Manuscript text, String at, Object one, String key, boolean alone) {
    Optional<String> name = Lexicon.name(one);
    String said = said(text, one);
    return new Line(
        at,
        name.orElse(key.isEmpty() ? said : Lexicon.start(key)),
        name.isEmpty() ? "" : said,
        alone,
        true);
  }

  /** Summarises a section, with display names in place of ids. */
  private static String said(Manuscript text, Object one) {
    if (!(one instanceof Map<?, ?> map)) {
      return "";
    }
    String said =
        map.entrySet().stream()
            .filter(e -> e.getValue() instanceof String && !TOLD.contains(e.getKey()))
            .map(
                e ->
                    e.getKey()
                        + " "
                        + text.lexicon()
                            .called((String) e.getValue())
                            .orElse((String) e.getValue()))
            .collect(Collectors.joining(", "));
    return said.length() > LONGEST ? said.substring(0, LONGEST) + "…" : Lexicon.capital(said);
  }

  private static final List<String> TOLD =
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
