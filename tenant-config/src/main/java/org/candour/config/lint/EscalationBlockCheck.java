package org.candour.config.lint;

import java.util.List;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepMatcher;

/**
 * Reports an invalid block on an escalation path: it names a step or outcome that no review using
 * the path has, it blocks the decision being escalated, or its {@code opened by} names a party that
 * is on no level of the path.
 */
final class EscalationBlockCheck implements SemanticChecks.Check {
  @Override
  public void check(Framework framework, Violations found) {
    for (EscalationPath path : framework.escalationPaths().values()) {
      for (int i = 0; i < path.blocks().size(); i++) {
        checkBlock(framework, path, i, found.in("ladders." + path.id()));
      }
    }
  }

  private static void checkBlock(
      Framework framework, EscalationPath path, int number, Violations found) {
    EscalationPath.Block block = path.blocks().get(number);
    List<String> steps = places(number, "steps");
    for (StepMatcher matcher : block.moves()) {
      if (reviewsUsing(framework, path).noneMatch(review -> StepTraversal.has(review, matcher))) {
        String outcomes =
            matcher.outcomes().isEmpty() ? "" : ": " + String.join(", ", matcher.outcomes());
        found.atOneOf(
            steps,
            Kind.DANGLING,
            "step in a review that uses this escalation route",
            matcher.step() + outcomes);
      }
      boolean blocksItself =
          reviewsUsing(framework, path)
              .flatMap(review -> review.step(matcher.step()).stream())
              .anyMatch(step -> escalatesTo(step, path));
      if (blocksItself) {
        found.atOneOf(
            steps,
            Kind.NOT_TOGETHER,
            "blocks: " + matcher.step(),
            "if they disagree: " + path.id());
      }
    }
    for (Owner by : block.openedBy()) {
      if (!isOnAnyLevel(path, by.code())) {
        found.atOneOf(
            places(number, "opened by"),
            Kind.DANGLING,
            "stage of this escalation route for",
            by.name());
      }
    }
  }

  private static List<String> places(int number, String key) {
    return List.of("blocks[" + number + "]." + key, "blocks." + key, "blocks");
  }

  private static Stream<ReviewType> reviewsUsing(Framework framework, EscalationPath path) {
    return framework.reviews().values().stream()
        .filter(review -> review.steps().stream().anyMatch(step -> escalatesTo(step, path)));
  }

  private static boolean escalatesTo(Step step, EscalationPath path) {
    return step instanceof Step.Decision decision
        && decision.escalationPath().map(path.id()::equals).orElse(false);
  }

  private static boolean isOnAnyLevel(EscalationPath path, String code) {
    return path.levels().stream()
        .flatMap(level -> level.routes().stream())
        .anyMatch(route -> route.owner().code().equals(code));
  }
}
