package org.candour.config.example;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.body.Body;
import org.candour.body.Seat;
import org.candour.criteria.Answer;
import org.candour.criteria.Facts;
import org.candour.engine.progress.ReviewStanding;
import org.candour.framework.Constitution;
import org.candour.pathway.CriteriaTest;
import org.candour.pathway.Ladder;
import org.candour.pathway.Owner;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Step;

/** Formats the state of steps, tests and seats in example notation. */
record StepWords(ExampleRun run, Example example) {
  private ReviewStanding review() {
    return run.standing(
        example.review().orElseThrow(() -> new Cannot("The example names no review.")));
  }

  private Optional<ReviewType> ofTheCase() {
    return run.framework().ofCase();
  }

  private Facts facts() {
    return run.opened() ? run.facts() : new Facts(example.facts());
  }

  private ReviewType type() {
    return example
        .review()
        .map(run.framework().reviews()::get)
        .orElseThrow(() -> new Cannot("There is no such review."));
  }

  String test(String rule) {
    return type().tests().stream()
        .filter(test -> test.rule().id().value().equals(rule))
        .map(CriteriaTest::criterion)
        .map(criterion -> criterion.judge(facts()).answer().words())
        .findFirst()
        .orElse("no such test");
  }

  String state(String step) {
    return run.standing()
        .itself()
        .flatMap(its -> its.step(step))
        .or(() -> review().step(step))
        .map(s -> Comparing.words(s.state()))
        .orElse("no such step");
  }

  Set<String> options(String step) {
    return decision(step)
        .map(
            decision ->
                decision.options().stream()
                    .filter(
                        option ->
                            option
                                .onlyWhen()
                                .map(c -> c.judge(facts()).answer() == Answer.YES)
                                .orElse(true))
                    .map(option -> option.id())
                    .collect(Collectors.toSet()))
        .orElse(Comparing.NONE);
  }

  private Optional<Step.Decision> decision(String step) {
    return type().step(step).filter(Step.Decision.class::isInstance).map(Step.Decision.class::cast);
  }

  Set<String> seats(String body) {
    return Optional.ofNullable(run.framework().bodies().get(body))
        .map(Constitution::body)
        .map(
            (Body b) ->
                b.seatsFor(facts()).stream().map(StepWords::words).collect(Collectors.toSet()))
        .orElse(Comparing.NONE);
  }

  /** Formats a seat with its non-default properties, such as "police x2 deputy". */
  private static String words(Seat seat) {
    return seat.id()
        + (seat.places() > 1 ? " x" + seat.places() : "")
        + (seat.deputyAllowed() ? " deputy" : "")
        + (seat.votes() ? "" : " no vote")
        + (seat.counts() ? "" : " not counted");
  }

  String settles(String step) {
    return decision(step)
        .flatMap(
            decision ->
                run.opened()
                    ? run.settles(type().id(), decision)
                    : decision
                        .ladder()
                        .map(run.framework().ladders()::get)
                        .flatMap((Ladder ladder) -> ladder.settles(facts())))
        .map(Owner::code)
        .map(code -> code.substring(code.indexOf(':') + 1))
        .orElse("not set");
  }

  Set<String> tells(String step) {
    return ofTheCase()
        .flatMap(its -> its.step(step))
        .or(() -> type().step(step))
        .filter(Step.Obligation.class::isInstance)
        .map(s -> (Set<String>) new LinkedHashSet<>(((Step.Obligation) s).told()))
        .orElse(Comparing.NONE);
  }
}
