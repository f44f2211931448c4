package org.candour.config.plain;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.rule.Enforcement;
import org.candour.rule.Rule;

/** Builds the chapter for rules that are not attached to any section. Most are informational. */
final class OtherRules {
  static final String ID = "other-rules";

  private OtherRules() {}

  static Chapter chapter(Naming naming, List<Chapter> said) {
    Set<Rule> already =
        said.stream().flatMap(Chapter::all).flatMap(Clause::rules).collect(Collectors.toSet());
    Clauses clauses = new Clauses(naming, "rules", one -> false);
    naming.framework().rules().values().stream()
        .filter(rule -> !already.contains(rule))
        .forEach(rule -> clauses.say(rule, "", words(rule)));
    return new Chapter(
        ID, "Rules that no step or body carries", clauses.at(), clauses.all(), List.of());
  }

  private static String words(Rule rule) {
    return rule.level() == Enforcement.INFORM
        ? "This is kept for the reader. Nothing is worked out from it."
        : "The framework states this and binds it to nothing, so nothing is worked out from it.";
  }
}
