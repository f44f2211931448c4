package org.candour.config.lint;

import java.util.Optional;
import java.util.Set;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;

/** Checks the conditions on who may take a step, and with what reason. */
final class StepGuardCheck implements SemanticChecks.StepCheck {
  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    checkBlindness(review, step, found);
    checkSeparations(review, step, found);
    checkReasons(step, found);
    checkOnlyWhoAnswered(review, step, found);
  }

  /** Reports {@code other person than} or {@code other agency than} where it names a later step. */
  private static void checkSeparations(ReviewType review, Step step, Violations found) {
    for (StepGuard.Separation apart : step.guard().separations()) {
      if (apart.step().filter(review.from(step.id())::contains).isPresent()) {
        String key = apart.agency() ? "other agency than" : "other person than";
        found.conflict(key, "a step that comes after it");
      }
    }
  }

  /**
   * Reports a required reason that depends on how a meeting is held, at a step that is not owned by
   * a body.
   */
  private static void checkReasons(Step step, Violations found) {
    if (!(step.owner() instanceof Owner.OfBody)
        && step.guard().reasons().stream().anyMatch(reason -> reason.held().isPresent())) {
      found.at("takes a reason", Kind.NOT_TOGETHER, "held", "who: " + step.owner().name());
    }
  }

  /**
   * Reports {@code only who answered} where the step, or the earlier step it names, is not answered
   * separately by each agency.
   */
  private static void checkOnlyWhoAnswered(ReviewType review, Step step, Violations found) {
    step.guard().answered().stream()
        .flatMap(how -> answeredConflict(review, step, how).stream())
        .findFirst()
        .ifPresent(with -> found.conflict("only who answered", with));
  }

  private static Optional<String> answeredConflict(
      ReviewType review, Step step, StepGuard.After how) {
    if (!(step.owner() instanceof Owner.ByAgency)) {
      return Optional.of("who: " + step.owner().name());
    }
    return review
        .step(how.step())
        .filter(earlier -> !(earlier.owner() instanceof Owner.ByAgency))
        .map(earlier -> "a step of " + earlier.owner().name());
  }

  /**
   * Reports {@code blind to} between two steps where one follows the other or both have the same
   * owner.
   */
  private static void checkBlindness(ReviewType review, Step step, Violations found) {
    for (String id : review.blind().getOrDefault(step.id(), Set.of())) {
      review
          .step(id)
          .flatMap(other -> blindConflict(review, step, other))
          .ifPresent(with -> found.at("blind to", Kind.NOT_TOGETHER, "blind to: " + id, with));
    }
  }

  private static Optional<String> blindConflict(ReviewType review, Step step, Step other) {

    if (review.from(other.id()).contains(step.id())
        || review.from(step.id()).contains(other.id())) {
      return Optional.of("a step that comes after the other");
    }
    return step.owner().code().equals(other.owner().code())
        ? Optional.of("who: " + step.owner().name())
        : Optional.empty();
  }
}
