package org.candour.config.lint;

import java.util.List;
import java.util.Set;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.OutcomeEffect;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.pathway.StepGuard;

/**
 * Reports an option or outcome that reopens a later step, an endorsement that reopens itself, a
 * default outcome on silence that reopens a step, and a step that only follows outcomes which close
 * the review.
 */
final class ReopenAndCloseCheck implements SemanticChecks.StepCheck {
  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    Set<String> later = review.from(step.id());
    for (String outcome : StepGraph.outcomeIds(step)) {
      for (String again : step.effect(outcome).reopens()) {
        if (later.contains(again) && !(step instanceof Step.Decision && again.equals(step.id()))) {
          conflict(found, outcome, "reopens: " + again, "the step " + step.id());
        }
      }
    }
    // An outcome on silence has no journal entry to restart the deadlines from.
    if (step instanceof Step.Endorsement endorsement) {
      endorsement
          .deemedOutcome()
          .filter(deemed -> !deemed.outcomeEffect().reopens().isEmpty())
          .ifPresent(
              deemed -> conflict(found, deemed.id(), "reopens", "silence means: " + deemed.id()));
    }
    if (!step.guard().evenWhenClosed() && followsOnlyAnEnd(review, step.guard())) {
      found.at(
          "after",
          Kind.UNREACHABLE,
          step.name(),
          "it only follows an outcome that ends the review, and is not marked “even when closed”");
    }
  }

  private static void conflict(Violations found, String outcome, String setting, String with) {
    String key = outcome + ".reopens";
    found.atFirst(List.of("options." + key, "outcomes." + key), Kind.NOT_TOGETHER, setting, with);
  }

  private static boolean followsOnlyAnEnd(ReviewType review, StepGuard guard) {
    return guard.after().stream().anyMatch(after -> ends(review, after))
        || (!guard.either().isEmpty()
            && guard.either().stream().allMatch(after -> ends(review, after)));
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
