package org.candour.domain.body;

import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Vocabulary;
import org.candour.domain.rule.RuleDescription;

/** The chair rule used when the framework does not specify a chair. */
public record ChairNotSet() implements ChairRule {
  @Override
  public Chair chair(Facts facts, LocalDate day, Register register) {
    return new Chair(
        Chair.State.NOT_SET, Set.of(), Optional.empty(), "The chair is not set in the policy.");
  }

  @Override
  public RuleDescription describe(Register register, Vocabulary vocabulary) {
    return RuleDescription.of("The chair is not set in the policy. Anyone present can chair.");
  }
}
