package org.candour.config.lint;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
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
  public Stream<Violation> of(Framework framework) {
    Set<Rule> carried = PlainPolicy.of(framework).attachedRules().collect(Collectors.toSet());
    return framework.rules().values().stream()
        .filter(rule -> rule.level().compareTo(Enforcement.REMIND) < 0)
        .filter(rule -> !carried.contains(rule))
        .map(rule -> found(rule.id().value()));
  }

  private static Violation found(String id) {
    return Violation.at(YamlTree.ruleDefinitionPath(id), Kind.ONLY_TEXT, id);
  }
}
