package org.candour.config.lint;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.OutcomeEffect;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;

/**
 * Reports a decision option that has no effect (no step follows it, it has no {@code counts as},
 * and it neither closes nor reopens anything) when another option of the same decision does. In a
 * matter, such an option is simply how the work is finished.
 */
final class DeadEndOptionCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    return StepTraversal.each(
        framework,
        (review, step) ->
            step instanceof Step.Decision decision && !review.isMatter()
                ? of(review, decision)
                : Stream.empty());
  }

  private static Stream<Violation> of(ReviewType review, Step.Decision decision) {
    List<StepGuard.After> after =
        review.steps().stream()
            .flatMap(s -> s.guard().prerequisites())
            .filter(a -> a.step().equals(decision.id()))
            .toList();
    if (after.stream().anyMatch(a -> a.outcomes().isEmpty())) {
      return Stream.empty();
    }
    Set<String> followed =
        after.stream().flatMap(a -> a.outcomes().stream()).collect(Collectors.toSet());
    List<DecisionOption> withoutEffect =
        decision.options().stream()
            .filter(
                o ->
                    o.concepts().isEmpty()
                        && o.effect().equals(OutcomeEffect.none())
                        && !followed.contains(o.id()))
            .toList();
    return withoutEffect.size() == decision.options().size()
        ? Stream.empty()
        : withoutEffect.stream().map(option -> found(review, decision, option));
  }

  private static Violation found(ReviewType review, Step.Decision decision, DecisionOption option) {
    String path = StepTraversal.path(review, decision);
    return new Violation(
        List.of(path + ".options." + option.id(), path),
        Kind.NOTHING_FOLLOWS,
        List.of(option.label(), decision.name()));
  }
}
