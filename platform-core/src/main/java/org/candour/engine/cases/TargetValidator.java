package org.candour.engine.cases;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.journal.TargetEvent;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.TaskTargets;
import org.candour.engine.validation.ValidationResult;

/** Validates the business unit's target for a step. */
final class TargetValidator {
  /** Anything further ahead is taken to be a mistyped year. */
  private static final int MOST_YEARS_AHEAD = 5;

  private TargetValidator() {}

  static void validate(TargetEvent.TargetSet set, CaseContext context, ValidationResult result) {
    if (!context.isBusinessUnit()) {
      result.addViolation(Reason.authority("Only the business unit can set a target."));
      return;
    }
    context
        .review(set.review(), result)
        .ifPresent(
            review ->
                context
                    .step(review, set.step(), Step.class, result)
                    .ifPresent(step -> result.addViolation(check(set, review, step, context))));
  }

  private static Optional<Reason> check(
      TargetEvent.TargetSet set, ReviewStatus review, StepStatus step, CaseContext context) {
    String field = TargetEvent.TargetSet.field(set.review(), set.step());
    String task = "“" + step.step().taskName() + "”";
    if (!TaskTargets.canHaveTarget(review, step)) {
      return Optional.of(
          Reason.integrity(field, task + " cannot have a target.")
              .withRemedy(
                  "Only a task that is still to be done, and has no date of its own, can."));
    }
    LocalDate today = LondonTime.dayOf(context.proposal().now());
    if (set.on().filter(today::isAfter).isPresent()) {
      return Optional.of(
          Reason.input(field, "The target for " + task + " must be today or in the future."));
    }
    return set.on()
        .filter(today.plusYears(MOST_YEARS_AHEAD)::isBefore)
        .map(
            day ->
                Reason.input(
                    field,
                    "The target for " + task + " must be within " + MOST_YEARS_AHEAD + " years."));
  }
}
