package org.candour.config.form;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.form.Blank.Kind;
import org.candour.config.plain.Clause;
import org.candour.config.plain.Statement;

/**
 * Where and how a sentence of the policy is edited.
 *
 * @param at the document path
 * @param part the schema definition name; empty if none applies
 * @param focus the single key that the sentence is about; empty if it is about the whole section
 */
public record Spot(Look look, String at, String part, String focus) {
  /** The keys that indicate an inline time limit in a step. */
  private static final List<String> LIMITS =
      List.of(
          "within",
          "by",
          "between",
          "not before",
          "at least",
          "not within",
          "not between",
          "every",
          "earliest of",
          "set by case");

  /** Matches sections that hold more than their own sentence says: posts and escalation levels. */
  private static final String MORE = "posts\\..*|.*\\.rungs\\[\\d+]";

  /** The kind of editor. */
  public enum Look {
    /** The form for one section. */
    FORM,
    /** A list to choose from or add to. */
    LIST,
    /** The condition form. */
    CASES,
    /** A single named text, such as a shared name. */
    WORD,
    /** No form; it can only be edited as YAML. */
    TEXT_ONLY
  }

  /**
   * Resolves the target for a sentence from its source path and rule. If several sections match,
   * the target is their list.
   */
  public static Spot of(Manuscript text, String at, String rule) {
    if (OwnLimit.isAt(at)) {
      return new Spot(Look.FORM, Manuscript.above(at), Blanks.LIMIT, "");
    }
    Optional<Map<?, ?>> schema = Grammar.published().at(at);
    if (schema.isEmpty()) {
      return new Spot(Look.TEXT_ONLY, at, "", "");
    }
    Takes takes = Takes.of(Grammar.published(), schema.get());
    if (takes.kind() == Kind.CASES) {
      return new Spot(Look.CASES, at, "", "");
    }
    if (takes.kind() == Kind.PARTS) {
      return one(text, at, takes.part().orElseThrow(), rule);
    }
    if (takes.kind() == Kind.PART) {
      return new Spot(Look.FORM, at, takes.part().orElseThrow(), "");
    }
    return key(at, takes);
  }

  /** A single key is edited on the form of its section. */
  private static Spot key(String at, Takes takes) {
    String above = Manuscript.above(at);
    Optional<String> part = above.isEmpty() ? Optional.of("framework") : partAt(above);
    if (takes.kind() == Kind.TEXT_ONLY) {
      return new Spot(Look.TEXT_ONLY, at, "", "");
    }
    if (part.isEmpty()) {
      return new Spot(Look.WORD, at, "", "");
    }
    if (above.isEmpty() && takes.kind() == Kind.LABELS) {
      return new Spot(Look.LIST, at, "", "");
    }
    return new Spot(Look.FORM, above, part.get(), Manuscript.last(at));
  }

  private static Optional<String> partAt(String at) {
    return Grammar.published()
        .at(at)
        .map(schema -> Takes.of(Grammar.published(), schema))
        .flatMap(Takes::part);
  }

  /**
   * Finds the sections that carry the rule. For {@code asks}, also looks under {@code must
   * contain}.
   */
  private static List<String> carrying(Manuscript text, String at, String rule) {
    List<String> there = text.carrying(rule, at);
    if (!there.isEmpty()) {
      return there;
    }
    String above = Manuscript.above(at);
    if (above.isEmpty()) {
      return text.stated(rule).stream().toList();
    }
    return Manuscript.last(at).equals("asks")
        ? text.carrying(rule, Manuscript.below(above, "must contain"))
        : List.of();
  }

  /** Targets the only member of a collection that carries the rule, otherwise the list. */
  private static Spot one(Manuscript text, String at, String part, String rule) {
    List<String> carrying = rule.isEmpty() ? List.of() : carrying(text, at, rule);
    if (carrying.size() == 1) {
      String path = carrying.get(0);
      return partAt(path)
          .map(its -> new Spot(Look.FORM, path, its, ""))
          .orElse(new Spot(Look.LIST, at, part, ""));
    }
    String above = Manuscript.above(at);
    boolean own =
        Manuscript.last(at).equals("limits")
            && LIMITS.stream().anyMatch(text.keys(above)::containsKey)
            && isAlone(text, at, rule);
    return own ? new Spot(Look.FORM, above, Blanks.LIMIT, "") : new Spot(Look.LIST, at, part, "");
  }

  /**
   * Returns whether only the inline limit can be meant, because there is no list of limits or each
   * listed limit has its own rule.
   */
  private static boolean isAlone(Manuscript text, String limits, String rule) {
    return text.layout()
        .value(limits)
        .map(
            all ->
                rule.equals(text.keys(Manuscript.above(limits)).get("rule"))
                    && (all instanceof List<?> several ? several : List.of(all))
                        .stream()
                            .allMatch(
                                one -> one instanceof Map<?, ?> its && its.containsKey("rule")))
        .orElse(true);
  }

  /**
   * Returns the path of the section to delete when the sentence is removed. Empty if the sentence
   * covers only one aspect of a section, or several sections; those are edited in the form or the
   * list.
   */
  public static Optional<String> said(Manuscript text, Clause clause, Statement one) {
    String rule = clause.rule().id().value();
    Spot spot = of(text, one.at(), rule);
    Optional<String> whole =
        spot.part.equals(Blanks.LIMIT)
            ? OwnLimit.in(text, spot.at) // Only the limit is removed; the step remains.
                .filter(its -> rule.equals(text.keys(spot.at).get("rule")))
            : Optional.of(spot.at)
                .filter(its -> spot.look == Look.FORM && spot.focus.isEmpty())
                .filter(its -> !its.matches(MORE) && text.listed(its));
    return whole.filter(
        at ->
            clause.statements().stream()
                .filter(its -> its.at().equals(one.at()) && names(text, at, its))
                .findFirst() // Later sentences only add detail to the first.
                .filter(one::equals)
                .isPresent());
  }

  /** Returns whether the sentence mentions the section by name; true if it has no name. */
  private static boolean names(Manuscript text, String at, Statement one) {
    return text.layout()
        .value(at)
        .flatMap(Lexicon::title)
        .map(name -> one.topic().equals(name) || one.lines().anyMatch(line -> line.contains(name)))
        .orElse(true);
  }

  /** Returns whether there is a form, so that the user need not edit YAML. */
  public boolean asked() {
    return look != Look.TEXT_ONLY;
  }
}
