package org.candour.config.check;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.check.Checks.Found;
import org.candour.config.defect.Defect.Kind;
import org.candour.form.FieldKind;
import org.candour.framework.Framework;
import org.candour.pathway.Anchor;
import org.candour.pathway.Ladder;
import org.candour.pathway.Owner;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Shape;
import org.candour.pathway.Step;

/**
 * Reports a time limit that can never start: it counts from a fact that is not a date, from the
 * step itself, from a later step, or from a meeting of a body that the case never goes to.
 */
final class NeverCounted implements Checks.Check {
  private static final List<String> KEYS = List.of("of", "before", "earliest of");

  @Override
  public Stream<Found> of(Framework framework) {
    return EveryStep.each(
        framework,
        (review, step) ->
            EveryStep.limits(
                step,
                (number, limit) ->
                    limit.shape().anchors().stream()
                        .flatMap(Anchor::parts)
                        .flatMap(
                            anchor -> why(framework, review, step, limit.shape(), anchor).stream())
                        .map(
                            why ->
                                EveryStep.inLimit(
                                    review, step, number, KEYS, Kind.ANCHOR_NEVER_GIVES, why))));
  }

  private static Optional<String> why(
      Framework framework, ReviewType review, Step step, Shape shape, Anchor anchor) {
    if (anchor instanceof Anchor.FactDate date) {
      return Optional.ofNullable(framework.facts().get(date.fact()))
          .filter(fact -> fact.kind() != FieldKind.DAY && fact.kind() != FieldKind.MOMENT)
          .map(fact -> "“" + fact.label() + "” is no date");
    }
    if (anchor instanceof Anchor.NextMeeting next
        && !next.anyOfIts()
        && !meets(framework, review, next.body())) {
      return Optional.of(
          "a meeting counts once the case is on its agenda, and no step here is for “"
              + next.body()
              + "”. If any of its meetings is meant, write “next meeting in the calendar of "
              + next.body()
              + "”");
    }
    if (shape instanceof Shape.Ahead && anchor instanceof Anchor.StepPlanned planned) {
      return waitsFor(review, step.id(), planned.step(), new HashSet<>())
          ? Optional.of("“" + step.id() + "” cannot be done before “" + planned.step() + "” is")
          : Optional.empty();
    }
    return anchor instanceof Anchor.StepMet met
            && waitsFor(review, met.step(), step.id(), new HashSet<>())
        ? Optional.of("“" + met.step() + "” cannot be done before “" + step.id() + "” is")
        : Optional.empty();
  }

  /**
   * Returns whether a step of the case, or an escalation of one, can go to a meeting of the body.
   */
  private static boolean meets(Framework framework, ReviewType review, String body) {
    return (review.isOfCase() ? framework.pathways().stream() : Stream.of(review))
        .flatMap(its -> its.steps().stream())
        .flatMap(
            step ->
                Stream.concat(
                    Stream.of(step.owner()),
                    step instanceof Step.Decision decision
                        ? decision.ladder().map(framework.ladders()::get).stream()
                            .flatMap(ladder -> ladder.rungs().stream())
                            .flatMap(rung -> rung.routes().stream())
                            .map(Ladder.Route::owner)
                        : Stream.empty()))
        .anyMatch(owner -> owner instanceof Owner.OfBody its && its.body().equals(body));
  }

  /** Returns whether {@code first} is {@code second} or transitively depends on it. */
  private static boolean waitsFor(
      ReviewType review, String first, String second, Set<String> seen) {
    if (first.equals(second)) {
      return true;
    }
    return seen.add(first)
        && review.step(first).stream()
            .flatMap(EveryStep::before)
            .anyMatch(earlier -> waitsFor(review, earlier.step(), second, seen));
  }
}
