package org.candour.domain.criteria;

import java.util.List;
import org.candour.domain.rule.RuleDescription;

/**
 * Describes a compound criterion. A single sub-condition is not shown as a list, unless it is
 * negated.
 */
final class CompoundCriterionFormatter {
  private CompoundCriterionFormatter() {}

  static RuleDescription describe(
      String quantifier, List<Criterion> subConditions, Vocabulary vocabulary) {
    List<RuleDescription> descriptions =
        subConditions.stream().map(subCondition -> subCondition.describe(vocabulary)).toList();
    return descriptions.size() == 1 && !quantifier.startsWith("none")
        ? descriptions.get(0)
        : new RuleDescription(quantifier + ":", descriptions);
  }
}
