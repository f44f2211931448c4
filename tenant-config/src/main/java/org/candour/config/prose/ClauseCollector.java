package org.candour.config.prose;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.candour.domain.framework.AdditionalRules;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.RuleDescription;

/** Collects a chapter's statements, grouped by rule in order of first appearance. */
record ClauseCollector(
    FrameworkDisplayNames displayNames,
    String at,
    Predicate<AdditionalRules> additionalRuleFilter,
    Map<Rule, List<PolicyStatement>> statementsByRule) {

  /** Creates a collector for a document path and everything under it. */
  ClauseCollector(FrameworkDisplayNames frameworkDisplayNames, String path) {
    this(frameworkDisplayNames, path, additionalRules -> additionalRules.within(path));
  }

  /**
   * Creates a collector for a document path, with a filter that selects the additional rules to
   * include.
   */
  ClauseCollector(
      FrameworkDisplayNames frameworkDisplayNames,
      String path,
      Predicate<AdditionalRules> additionalRuleFilter) {
    this(frameworkDisplayNames, path, additionalRuleFilter, new LinkedHashMap<>());
  }

  /** Returns a view that attributes statements to a child key. */
  ClauseCollector forKey(String key) {
    return forPath(at + "." + key);
  }

  /** Returns a view that attributes statements to another path. */
  ClauseCollector forPath(String path) {
    return new ClauseCollector(displayNames, path, additionalRuleFilter, statementsByRule);
  }

  void addStatement(Rule rule, String topic, String message) {
    addStatement(rule, topic, RuleDescription.of(message));
  }

  void addStatement(Rule rule, String topic, String message, List<RuleDescription> parts) {
    addStatement(rule, topic, new RuleDescription(message, parts));
  }

  void addStatement(Rule rule, String topic, RuleDescription description) {
    boolean whole = description.parts().isEmpty() && !endsSentence(description.message());
    add(
        rule,
        new PolicyStatement(
            topic, description.message() + (whole ? "." : ""), description.parts(), false, at));
  }

  private static boolean endsSentence(String message) {
    return message.endsWith(".") || message.endsWith("!") || message.endsWith("?");
  }

  /** Adds a statement that the framework sets nothing here. */
  void addNotSet(Rule rule, String topic, String message) {
    add(rule, new PolicyStatement(topic, message, List.of(), true, at));
  }

  /** Adds a statement unless the rule already has the same one in this chapter. */
  private void add(Rule rule, PolicyStatement statement) {
    List<PolicyStatement> policyStatements =
        statementsByRule.computeIfAbsent(rule, r -> new ArrayList<>());
    if (policyStatements.stream().noneMatch(statement::hasSameWording)) {
      policyStatements.add(statement);
    }
  }

  List<PolicyClause> all() {
    return statementsByRule.entrySet().stream()
        .map(
            e ->
                new PolicyClause(
                    e.getKey(),
                    displayNames.additionalRules(e.getKey(), additionalRuleFilter),
                    e.getValue()))
        .toList();
  }

  PolicyChapter chapter(String id, String title) {
    return new PolicyChapter(id, title, at, all(), List.of());
  }
}
