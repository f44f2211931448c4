package org.candour.engine.underway;

import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/** What the deadlines and branches of a pathway depend on. */
record Dependencies(ReviewType type) {

  /** Returns the ids of the facts and answers that they read. */
  Stream<String> inputs() {
    return Stream.of(
            conditions().flatMap(Criterion::factIds),
            anchors().flatMap(Dependencies::input),
            type.steps().stream()
                .flatMap(
                    step ->
                        step instanceof Step.Obligation duty
                            ? duty.doneOn().stream()
                            : Stream.<String>empty()),
            type.questions()
                .filter(
                    field ->
                        field.options().stream().map(Option::id).anyMatch(this::withholdsReport))
                .map(Field::id))
        .flatMap(ids -> ids);
  }

  private static Stream<String> input(DeadlineAnchor anchor) {
    if (anchor instanceof DeadlineAnchor.FactDate date) {
      return Stream.of(date.fact());
    }
    return anchor instanceof DeadlineAnchor.AnsweredDate date
        ? Stream.of(date.question())
        : Stream.empty();
  }

  /** Whether a deadline is counted from a step, or from one that it completes. */
  boolean startsClock(Step step) {
    return anchors()
            .anyMatch(
                anchor ->
                    anchor instanceof DeadlineAnchor.StepMet met
                        && (met.step().equals(step.id())
                            || type.step(met.step())
                                .flatMap(Step::doneWith)
                                .equals(Optional.of(step.id()))))
        || type.steps().stream()
            .flatMap(later -> type.aheadOf(later.id()).stream())
            .anyMatch(ahead -> ahead.id().equals(step.id()));
  }

  /** Whether what follows depends on the answer to a duty. */
  boolean branchesOn(Step.Obligation duty) {
    return type.steps().stream()
            .flatMap(later -> later.guard().prerequisites())
            .anyMatch(after -> after.step().equals(duty.id()) && !after.outcomes().isEmpty())
        || conditions().flatMap(Criterion::steps).anyMatch(duty.id()::equals)
        || duty.answers().stream().map(Option::id).anyMatch(this::withholdsReport);
  }

  /** Whether a step is needed only after certain outcomes of a decision. */
  boolean followsOutcome(Step step, Step decision) {
    return type.steps().stream()
        .filter(
            first ->
                first
                    .guard()
                    .prerequisites()
                    .anyMatch(
                        after -> after.step().equals(decision.id()) && !after.outcomes().isEmpty()))
        .anyMatch(first -> type.from(first.id()).contains(step.id()));
  }

  private boolean withholdsReport(String answer) {
    return type.steps().stream()
        .flatMap(step -> PublicationRules.of(step).stream())
        .anyMatch(rules -> rules.withheldIf().contains(answer));
  }

  private Stream<DeadlineAnchor> anchors() {
    return type.steps().stream()
        .flatMap(step -> step.limits().stream())
        .flatMap(limit -> limit.shape().anchors().stream())
        .flatMap(DeadlineAnchor::parts);
  }

  private Stream<Criterion> conditions() {
    return Stream.of(
            type.onlyWhen().stream(),
            type.prohibits().stream().flatMap(rule -> rule.onlyWhen().stream()),
            type.steps().stream().flatMap(step -> step.guard().onlyWhen().stream()),
            type.steps().stream()
                .flatMap(step -> step.limits().stream())
                .flatMap(limit -> limit.onlyWhen().stream()))
        .flatMap(conditions -> conditions);
  }
}
