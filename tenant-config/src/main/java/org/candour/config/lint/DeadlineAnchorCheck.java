package org.candour.config.lint;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.form.FieldKind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimitShape;

/**
 * Reports a time limit that can never start: it counts from a fact that is not a date, from the
 * step itself, from a later step, or from a meeting of a body that the case never goes to.
 */
final class DeadlineAnchorCheck implements SemanticChecks.StepCheck {
  private static final List<String> KEYS = List.of("of", "before", "earliest of", "by");

  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    StepTraversal.limits(
        step,
        (number, limit) ->
            limit.shape().anchors().stream()
                .flatMap(DeadlineAnchor::parts)
                .flatMap(
                    anchor -> findProblem(framework, review, step, limit.shape(), anchor).stream())
                .forEach(why -> found.inLimit(number, KEYS, Kind.ANCHOR_NEVER_GIVES, why)));
  }

  private static Optional<String> findProblem(
      Framework framework,
      ReviewType review,
      Step step,
      TimeLimitShape shape,
      DeadlineAnchor anchor) {
    if (anchor instanceof DeadlineAnchor.Request) {
      if (!(step.owner() instanceof Owner.ByAgency)) {
        return Optional.of("only a step that each agency answers is requested");
      }
      return shape instanceof TimeLimitShape.Ahead
          ? Optional.of("a return cannot be due before it is requested")
          : Optional.empty();
    }
    if (anchor instanceof DeadlineAnchor.DelayStart && (review.isOfCase() || review.isMatter())) {
      return Optional.of("only a review can be delayed");
    }
    if (anchor instanceof DeadlineAnchor.AnsweredDate answered) {
      return review
              .questions()
              .anyMatch(
                  field ->
                      field.id().equals(answered.question())
                          && field.kind() == FieldKind.DAY
                          && !field.personal())
          ? Optional.empty()
          : Optional.of(
              "“"
                  + answered.question()
                  + "” is not a question of this review that takes a date and has “personal: no”");
    }
    if (anchor instanceof DeadlineAnchor.FactDate date) {
      return Optional.ofNullable(framework.facts().get(date.fact()))
          .filter(fact -> !fact.kind().isDate())
          .map(fact -> "“" + fact.label() + "” is not a date");
    }
    if (anchor instanceof DeadlineAnchor.NextMeeting next
        && !next.anyOfIts()
        && !canReachMeeting(framework, review, next.body())) {
      return Optional.of(
          "a meeting only counts once the case is on its agenda, and no step here"
              + " belongs to “"
              + next.body()
              + "”. To count any of its meetings, use “next meeting in the calendar of "
              + next.body()
              + "”");
    }
    if (shape instanceof TimeLimitShape.Ahead
        && anchor instanceof DeadlineAnchor.StepPlanned planned) {
      return waitsFor(review, step.id(), planned.step(), new HashSet<>())
          ? Optional.of("“" + step.id() + "” cannot be done before “" + planned.step() + "” is")
          : Optional.empty();
    }
    return anchor instanceof DeadlineAnchor.StepMet met
            && waitsFor(review, met.step(), step.id(), new HashSet<>())
        ? Optional.of("“" + met.step() + "” cannot be done before “" + step.id() + "” is")
        : Optional.empty();
  }

  /**
   * Returns whether a step of the case, or an escalation of one, can go to a meeting of the body.
   */
  private static boolean canReachMeeting(Framework framework, ReviewType review, String body) {
    return (review.isOfCase() ? framework.pathways().stream() : Stream.of(review))
        .flatMap(reviewType -> reviewType.steps().stream())
        .flatMap(
            step ->
                Stream.concat(
                    Stream.of(step.owner()),
                    step instanceof Step.Decision decision
                        ? decision.escalationPath().map(framework.escalationPaths()::get).stream()
                            .flatMap(path -> path.levels().stream())
                            .flatMap(level -> level.routes().stream())
                            .map(EscalationPath.Route::owner)
                        : Stream.empty()))
        .anyMatch(owner -> owner instanceof Owner.OfBody ofBody && ofBody.body().equals(body));
  }

  /** Returns whether {@code first} is {@code second} or transitively depends on it. */
  private static boolean waitsFor(
      ReviewType review, String first, String second, Set<String> seen) {
    if (first.equals(second)) {
      return true;
    }
    return seen.add(first)
        && review.step(first).stream()
            .flatMap(StepTraversal::prerequisites)
            .anyMatch(earlier -> waitsFor(review, earlier.step(), second, seen));
  }
}
