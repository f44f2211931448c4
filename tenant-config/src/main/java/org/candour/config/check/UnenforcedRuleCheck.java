package org.candour.config.check;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.check.SemanticChecks.Violation;
import org.candour.config.defect.FrameworkError.Kind;
import org.candour.config.plain.PlainPolicy;
import org.candour.config.tree.YamlTree;
import org.candour.framework.Framework;
import org.candour.rule.Enforcement;
import org.candour.rule.Rule;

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
    return new Violation(List.of(YamlTree.ruleDefinitionPath(id)), Kind.ONLY_TEXT, List.of(id));
  }
}
