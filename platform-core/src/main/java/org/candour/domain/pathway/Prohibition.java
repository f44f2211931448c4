package org.candour.domain.pathway;

import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.rule.Rule;

/**
 * Something forbidden in a review, regardless of the user and of the step's own rules.
 *
 * @param name a description of what is forbidden
 * @param onlyWhen the cases it applies to; empty means all
 * @param moves the forbidden steps or outcomes; if empty, the prohibition is only displayed
 */
public record Prohibition(
    Rule rule, String name, Optional<Criterion> onlyWhen, List<StepMatcher> moves) {
  public Prohibition {
    moves = List.copyOf(moves);
  }
}
