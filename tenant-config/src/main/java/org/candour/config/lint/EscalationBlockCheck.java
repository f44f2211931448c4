package org.candour.config.lint;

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
    return framework.ladders().values().stream()
        .flatMap(
            ladder ->
                IntStream.range(0, ladder.blocks().size())
                    .boxed()
                    .flatMap(i -> of(framework, ladder, i)));
  }

  private static Stream<Violation> of(Framework framework, EscalationPath ladder, int number) {
    EscalationPath.Block block = ladder.blocks().get(number);
    String path = "ladders." + ladder.id() + ".blocks";
    Stream<Violation> steps =
        block.moves().stream()
            .flatMap(
                move ->
                    Stream.concat(
                        reviewsUsing(framework, ladder)
                                .noneMatch(review -> StepTraversal.has(review, move))
                            ? Stream.of(
                                found(
                                    path,
                                    number,
                                    "steps",
                                    Kind.DANGLING,
                                    danglingStepArguments(move)))
                            : Stream.empty(),
                        reviewsUsing(framework, ladder)
                                .flatMap(review -> review.step(move.step()).stream())
                                .anyMatch(step -> escalatesTo(step, ladder))
                            ? Stream.of(
                                found(
                                    path,
                                    number,
                                    "steps",
                                    Kind.NOT_TOGETHER,
                                    List.of(
                                        "blocks: " + move.step(),
                                        "if they disagree: " + ladder.id())))
                            : Stream.empty()));
    Stream<Violation> unknownOpeners =
        block.openedBy().stream()
            .filter(by -> !isOnAnyLevel(ladder, by.code()))
            .map(
                by ->
                    found(
                        path,
                        number,
                        "opened by",
                        Kind.DANGLING,
                        List.of("stage of this escalation route for", by.name())));
    return Stream.concat(steps, unknownOpeners);
  }

  private static List<String> danglingStepArguments(StepMatcher move) {
    return List.of(
        "step in a review that uses this escalation route",
        move.outcomes().isEmpty()
            ? move.step()
            : move.step() + ": " + String.join(", ", move.outcomes()));
  }

  private static Stream<ReviewType> reviewsUsing(Framework framework, EscalationPath ladder) {
    return framework.reviews().values().stream()
        .filter(review -> review.steps().stream().anyMatch(step -> escalatesTo(step, ladder)));
  }

  private static boolean escalatesTo(Step step, EscalationPath ladder) {
    return step instanceof Step.Decision decision
        && decision.ladder().map(ladder.id()::equals).orElse(false);
  }

  private static boolean isOnAnyLevel(EscalationPath ladder, String code) {
    return ladder.rungs().stream()
        .flatMap(rung -> rung.routes().stream())
        .anyMatch(route -> route.owner().code().equals(code));
  }

  private static Violation found(
      String path, int number, String key, Kind kind, List<String> arguments) {
    return new Violation(
        List.of(path + "[" + number + "]." + key, path + "." + key, path), kind, arguments);
  }
}
