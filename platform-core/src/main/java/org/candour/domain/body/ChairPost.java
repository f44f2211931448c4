package org.candour.domain.body;

import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Vocabulary;
import org.candour.domain.rule.RuleDescription;

/** A chair rule under which one fixed post always chairs. */
public record ChairPost(String post) implements ChairRule {
  @Override
  public Chair chair(Facts facts, LocalDate day, Register register) {
    return new Chair(
        Chair.State.SET,
        Set.of(post),
        Optional.empty(),
        "The chair is the " + register.postName(post) + ".");
  }

  @Override
  public RuleDescription describe(Register register, Vocabulary vocabulary) {
    return RuleDescription.of("The " + register.postName(post) + " chairs.");
  }
}
