package org.candour.config.prose;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Rule;

/** Builds the chapter for rules that are not attached to any section. Most are informational. */
final class UnattachedRulesChapterBuilder {
  static final String ID = "other-rules";
  private static final String TITLE = "Other rules";
  private static final String PATH = "rules";
  private static final int RULES_PER_PAGE = 20;

  private UnattachedRulesChapterBuilder() {}

  static PolicyChapter chapter(
      FrameworkDisplayNames displayNames, List<PolicyChapter> describedChapters) {
    Set<Rule> already =
        describedChapters.stream()
            .flatMap(PolicyChapter::allClauses)
            .flatMap(PolicyClause::rules)
            .collect(Collectors.toSet());
    List<Rule> rules =
        displayNames.framework().rules().values().stream()
            .filter(rule -> !already.contains(rule))
            .toList();
    if (rules.size() <= RULES_PER_PAGE) {
      return page(displayNames, ID, TITLE, rules);
    }
    List<PolicyChapter> parts = new ArrayList<>();
    for (int from = 0; from < rules.size(); from += RULES_PER_PAGE) {
      int number = parts.size() + 1;
      parts.add(
          page(
              displayNames,
              ID + "-" + number,
              TITLE + ", part " + number,
              rules.subList(from, Math.min(rules.size(), from + RULES_PER_PAGE))));
    }
    return PolicyChapter.of(ID, TITLE, PATH, parts);
  }

  private static PolicyChapter page(
      FrameworkDisplayNames displayNames, String id, String title, List<Rule> rules) {
    ClauseCollector clauses = new ClauseCollector(displayNames, PATH, additionalRules -> false);
    rules.forEach(rule -> clauses.addStatement(rule, "", displayText(rule)));
    return clauses.chapter(id, title);
  }

  private static String displayText(Rule rule) {
    return rule.level() == Enforcement.INFORM
        ? "This rule is for information only."
        : "This rule is not linked to a step or group, so it is not enforced.";
  }
}
