package org.candour.config.lint;

import java.util.Set;
import java.util.stream.Collectors;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.yaml.YamlTree;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Rule;

/**
 * Reports a rule that is meant to refuse or warn but is not attached to any part of the framework,
 * and so is never enforced.
 */
final class UnenforcedRuleCheck implements SemanticChecks.Check {
  @Override
  public void check(Framework framework, Violations found) {
    Set<Rule> carried = PlainPolicy.of(framework).attachedRules().collect(Collectors.toSet());
    framework.rules().values().stream()
        .filter(rule -> rule.level().compareTo(Enforcement.REMIND) < 0)
        .filter(rule -> !carried.contains(rule))
        .map(rule -> rule.id().value())
        .forEach(id -> found.in(YamlTree.ruleDefinitionPath(id)).add(Kind.ONLY_TEXT, id));
  }
}
