package org.candour.config.lint;

import java.util.Optional;
import java.util.Set;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/**
 * Reports {@code blind to} between two steps where one follows the other or both have the same
 * owner.
 */
final class BlindStepCheck implements SemanticChecks.StepCheck {
  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    for (String id : review.blind().getOrDefault(step.id(), Set.of())) {
      review
          .step(id)
          .flatMap(other -> findConflict(review, step, other))
          .ifPresent(with -> found.at("blind to", Kind.NOT_TOGETHER, "blind to: " + id, with));
    }
  }

  private static Optional<String> findConflict(ReviewType review, Step step, Step other) {

    if (review.from(other.id()).contains(step.id())
        || review.from(step.id()).contains(other.id())) {
      return Optional.of("a step that comes after the other");
    }
    return step.owner().code().equals(other.owner().code())
        ? Optional.of("who: " + step.owner().name())
        : Optional.empty();
  }
}
