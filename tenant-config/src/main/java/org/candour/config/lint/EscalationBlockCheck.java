package org.candour.config.lint;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.EscalationPath;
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
  public Stream<Violation> of(Framework framework) {
    return framework.escalationPaths().values().stream()
        .flatMap(
            path ->
                IntStream.range(0, path.blocks().size())
                    .boxed()
                    .flatMap(i -> of(framework, path, i)));
  }

  private static Stream<Violation> of(
      Framework framework, EscalationPath escalationPath, int number) {
    EscalationPath.Block block = escalationPath.blocks().get(number);
    String path = "ladders." + escalationPath.id() + ".blocks";
    List<Violation> steps = new ArrayList<>();
    for (StepMatcher matcher : block.moves()) {
      if (reviewsUsing(framework, escalationPath)
          .noneMatch(review -> StepTraversal.has(review, matcher))) {
        steps.add(found(path, number, "steps", Kind.DANGLING, danglingStepArguments(matcher)));
      }
      boolean blocksItself =
          reviewsUsing(framework, escalationPath)
              .flatMap(review -> review.step(matcher.step()).stream())
              .anyMatch(step -> escalatesTo(step, escalationPath));
      if (blocksItself) {
        steps.add(
            found(
                path,
                number,
                "steps",
                Kind.NOT_TOGETHER,
                List.of("blocks: " + matcher.step(), "if they disagree: " + escalationPath.id())));
      }
    }
    Stream<Violation> unknownOpeners =
        block.openedBy().stream()
            .filter(by -> !isOnAnyLevel(escalationPath, by.code()))
            .map(
                by ->
                    found(
                        path,
                        number,
                        "opened by",
                        Kind.DANGLING,
                        List.of("stage of this escalation route for", by.name())));
    return Stream.concat(steps.stream(), unknownOpeners);
  }

  private static List<String> danglingStepArguments(StepMatcher matcher) {
    return List.of(
        "step in a review that uses this escalation route",
        matcher.outcomes().isEmpty()
            ? matcher.step()
            : matcher.step() + ": " + String.join(", ", matcher.outcomes()));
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

  private static Violation found(
      String path, int number, String key, Kind kind, List<String> arguments) {
    return new Violation(
        List.of(path + "[" + number + "]." + key, path + "." + key, path), kind, arguments);
  }
}
