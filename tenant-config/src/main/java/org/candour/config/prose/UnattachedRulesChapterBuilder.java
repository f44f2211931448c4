package org.candour.config.prose;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Rule;

/** Builds the chapter for rules that are not attached to any section. Most are informational. */
final class UnattachedRulesChapterBuilder {
  static final String ID = "other-rules";

  private UnattachedRulesChapterBuilder() {}

  static PolicyChapter chapter(
      FrameworkDisplayNames displayNames, List<PolicyChapter> describedChapters) {
    Set<Rule> already =
        describedChapters.stream()
            .flatMap(PolicyChapter::allClauses)
            .flatMap(PolicyClause::rules)
            .collect(Collectors.toSet());
    ClauseCollector clauses = new ClauseCollector(displayNames, "rules", additionalRules -> false);
    displayNames.framework().rules().values().stream()
        .filter(rule -> !already.contains(rule))
        .forEach(rule -> clauses.addStatement(rule, "", words(rule)));
    return new PolicyChapter(ID, "Other rules", clauses.at(), clauses.all(), List.of());
  }

  private static String words(Rule rule) {
    return rule.level() == Enforcement.INFORM
        ? "This rule is for information only."
        : "This rule is not linked to a step or group, so it is not enforced.";
  }
}
