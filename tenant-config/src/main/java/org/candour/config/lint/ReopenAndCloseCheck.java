package org.candour.config.lint;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.OutcomeEffect;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;

/**
 * Reports an option or outcome that reopens a later step, an endorsement that reopens itself, a
 * default outcome on silence that reopens a step, and a step that only follows outcomes which close
 * the review.
 */
final class ReopenAndCloseCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    return StepTraversal.each(
        framework,
        (review, step) ->
            Stream.of(notEarlier(review, step), silent(review, step), afterTheEnd(review, step))
                .flatMap(found -> found));
  }

  private static Stream<Violation> notEarlier(ReviewType review, Step step) {
    Set<String> later = review.from(step.id());
    return StepTraversal.outcomes(step)
        .flatMap(
            outcome ->
                step.effect(outcome).reopens().stream()
                    .filter(later::contains)
                    .filter(again -> !(step instanceof Step.Decision && again.equals(step.id())))
                    .map(
                        again ->
                            found(
                                review,
                                step,
                                outcome,
                                List.of("reopens: " + again, "the step " + step.id()))));
  }

  /**
   * An outcome on silence cannot reopen a step, because it has no journal entry to restart the
   * deadlines from.
   */
  private static Stream<Violation> silent(ReviewType review, Step step) {
    return step instanceof Step.Endorsement endorsement
        ? endorsement.deemedOutcome().stream()
            .filter(outcome -> !outcome.outcomeEffect().reopens().isEmpty())
            .map(
                outcome ->
                    found(
                        review,
                        step,
                        outcome.id(),
                        List.of("reopens", "silence means: " + outcome.id())))
        : Stream.empty();
  }

  private static Violation found(
      ReviewType review, Step step, String outcome, List<String> arguments) {
    String path = StepTraversal.path(review, step);
    return new Violation(
        List.of(
            path + ".options." + outcome + ".reopens",
            path + ".outcomes." + outcome + ".reopens",
            path),
        Kind.NOT_TOGETHER,
        arguments);
  }

  private static Stream<Violation> afterTheEnd(ReviewType review, Step step) {
    return step.guard().evenWhenClosed()
        ? Stream.empty()
        : Stream.concat(
                step.guard().after().stream().filter(after -> ends(review, after)),
                step.guard().either().stream()
                    .filter(
                        any ->
                            step.guard().either().stream().allMatch(after -> ends(review, after)))
                    .limit(1))
            .map(
                after ->
                    Violation.atKey(
                        StepTraversal.path(review, step),
                        "after",
                        Kind.UNREACHABLE,
                        step.name(),
                        "it only follows an outcome that ends the review, and is not marked “even"
                            + " when closed”"));
  }

  private static boolean ends(ReviewType review, StepGuard.After after) {
    return !after.outcomes().isEmpty()
        && review
            .step(after.step())
            .map(
                step -> after.outcomes().stream().map(step::effect).allMatch(OutcomeEffect::closes))
            .orElse(false);
  }
}
