package org.candour.config.example;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.body.Body;
import org.candour.domain.body.Seat;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Constitution;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.WeightedCriterion;
import org.candour.engine.assessment.DecisionOptions;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/** Formats the state of steps, tests and seats in example notation. */
record ExampleStepFormatter(ExampleRun run, Example example) {
  private ReviewStatus review() {
    return run.status(example.requiredReview());
  }

  private Optional<ReviewType> ofTheCase() {
    return run.framework().ofCase();
  }

  private Facts facts() {
    return run.isCaseOpened() ? run.facts() : new Facts(example.facts());
  }

  private ReviewType type() {
    return example
        .review()
        .map(run.framework().reviews()::get)
        .orElseThrow(() -> new InvalidExampleException("There is no such review."));
  }

  String test(String rule) {
    return type().tests().stream()
        .filter(test -> test.rule().id().value().equals(rule))
        .map(WeightedCriterion::criterion)
        .map(criterion -> criterion.evaluate(facts()).answer().displayText())
        .findFirst()
        .orElse("no such test");
  }

  /**
   * Returns that are still owed after the decision hold nothing up, so an example may call their
   * step either open or not asked.
   */
  String state(String step, String expected) {
    String notAsked = ExpectationComparison.label(StepStatus.State.NOT_ASKED);
    return run.status()
        .caseDuties()
        .flatMap(review -> review.step(step))
        .or(() -> review().step(step))
        .map(
            s ->
                s.owedAfterDecision() && expected.equals(notAsked)
                    ? notAsked
                    : ExpectationComparison.label(s.state()))
        .orElse("no such step");
  }

  Set<String> options(String step) {
    return decision(step)
        .map(
            decision ->
                new DecisionOptions(facts())
                    .of(decision).stream()
                        .filter(choice -> choice.refused().isEmpty())
                        .map(Offer.Choice::id)
                        .collect(Collectors.toSet()))
        .orElse(ExpectationComparison.NONE);
  }

  private Optional<Step.Decision> decision(String step) {
    return type().step(step).filter(Step.Decision.class::isInstance).map(Step.Decision.class::cast);
  }

  Set<String> seats(String body) {
    return Optional.ofNullable(run.framework().bodies().get(body))
        .map(Constitution::body)
        .map(
            (Body b) ->
                b.seatsFor(facts()).stream()
                    .map(ExampleStepFormatter::format)
                    .collect(Collectors.toSet()))
        .orElse(ExpectationComparison.NONE);
  }

  /** Formats a seat with its non-default properties, such as "police x2 deputy". */
  private static String format(Seat seat) {
    return seat.id()
        + (seat.places() > 1 ? " x" + seat.places() : "")
        + (seat.deputyAllowed() ? " deputy" : "")
        + (seat.votes() ? "" : " no vote")
        + (seat.counts() ? "" : " not counted");
  }

  String resolver(String step) {
    return decision(step)
        .flatMap(
            decision ->
                run.isCaseOpened()
                    ? run.resolver(type().id(), decision)
                    : decision
                        .escalationPath()
                        .map(run.framework().escalationPaths()::get)
                        .flatMap((EscalationPath path) -> path.settles(facts())))
        .map(Owner::code)
        .map(code -> code.substring(code.indexOf(':') + 1))
        .orElse("not set");
  }

  Set<String> recipients(String step) {
    return ofTheCase()
        .flatMap(reviewType -> reviewType.step(step))
        .or(() -> type().step(step))
        .filter(Step.Obligation.class::isInstance)
        .map(s -> (Set<String>) new LinkedHashSet<>(((Step.Obligation) s).recipientNames()))
        .orElse(ExpectationComparison.NONE);
  }
}
