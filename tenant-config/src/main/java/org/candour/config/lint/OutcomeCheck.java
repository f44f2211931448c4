package org.candour.config.lint;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.PolicyGap;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/** Reports each {@link PolicyGap}, a step that an ending drops, and a review that cannot start. */
final class OutcomeCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    return StepTraversal.each(
        framework,
        (review, step) ->
            Stream.of(gaps(review, step), dropped(review, step), opening(framework, review, step))
                .flatMap(found -> found));
  }

  private static Stream<Violation> gaps(ReviewType review, Step step) {
    String path = StepTraversal.path(review, step);
    return PolicyGap.in(review).stream()
        .filter(gap -> gap.step().id().equals(step.id()))
        .map(
            gap ->
                new Violation(
                    List.of(path + gap.option().map(".options."::concat).orElse(""), path),
                    Kind.GAP,
                    List.of(gap.problem(), gap.remedy())));
  }

  private static Stream<Violation> dropped(ReviewType review, Step step) {
    return UnreachableSteps.dropped(review, step).stream()
        .map(
            finding ->
                Violation.at(
                    StepTraversal.path(review, step),
                    Kind.DROPPED_WHEN_CLOSED,
                    step.name(),
                    finding.why()));
  }

  /** Reviews that start each other could both end without either being held. */
  private static Stream<Violation> opening(Framework framework, ReviewType review, Step step) {
    return step.opens().flatMap(framework::pathway).stream()
        .filter(
            next ->
                next.isMatter()
                    || review.isMatter()
                    || leadsTo(framework, next, review, new HashSet<>()))
        .map(
            next ->
                Violation.at(
                    StepTraversal.path(review, step) + ".done by opening",
                    Kind.CANNOT_START,
                    "“" + review.name() + "” cannot start “" + next.name() + "”",
                    next.isMatter() || review.isMatter()
                        ? "both must be reviews of a case"
                        : "that leads back to it"));
  }

  private static boolean leadsTo(
      Framework framework, ReviewType from, ReviewType to, Set<String> seen) {
    return from.id().equals(to.id())
        || (seen.add(from.id())
            && from.steps().stream()
                .flatMap(step -> step.opens().flatMap(framework::pathway).stream())
                .anyMatch(next -> leadsTo(framework, next, to, seen)));
  }
}
