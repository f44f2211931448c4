package org.candour.config.review;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.rule.Rule;

/** Identifies the steps that carry out a policy's national rules. */
public final class StatutorySteps {
  private final Set<String> rules;

  public StatutorySteps(Framework framework) {
    this.rules = NationalRules.in(framework);
  }

  /** Returns the national rule that requires a step, or else one that sets its deadline. */
  Optional<Rule> ruleOf(Step step) {
    return Stream.concat(Stream.of(step.rule()), step.limits().stream().map(TimeLimit::rule))
        .filter(rule -> rules.contains(rule.id().value()))
        .findFirst();
  }

  /** Returns whether the step itself, and not only its deadline, is under a national rule. */
  boolean isRequiredNationally(Step step) {
    return rules.contains(step.rule().id().value());
  }

  boolean includes(Step step) {
    return ruleOf(step).isPresent();
  }

  /** Returns whether a step is statutory, or a statutory step waits for it. */
  public boolean dependOn(ReviewType review, String step) {
    return review.from(step).stream()
        .flatMap(id -> review.step(id).stream())
        .anyMatch(this::includes);
  }
}
