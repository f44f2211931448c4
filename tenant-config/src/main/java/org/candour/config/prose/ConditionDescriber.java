package org.candour.config.prose;

import java.util.Optional;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.rule.RuleDescription;

/** Describes the condition under which something applies. */
record ConditionDescriber(FrameworkDisplayNames displayNames, Optional<Criterion> onlyWhen) {
  /** Returns the condition as a sentence, or {@code otherwise} if there is none. */
  RuleDescription asSentence(String otherwise) {
    return after("This is only for cases where").orElse(RuleDescription.of(otherwise));
  }

  /** Appends the condition to a line, with its sub-conditions listed below. */
  RuleDescription appendTo(String line) {
    return after(line + ", only where").orElse(RuleDescription.of(line));
  }

  private Optional<RuleDescription> after(String beginning) {
    return onlyWhen.map(c -> c.describe(displayNames.facts()).after(beginning));
  }
}
