package org.candour.engine.assessment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Finding;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;
import org.candour.domain.time.AtInstant;
import org.candour.engine.assessment.TimeLimitCalculator.Anchored;
import org.candour.engine.validation.KnownEntry;

/**
 * Works out when each agency was asked for a return: once it had been selected, the step had opened
 * and any duty to send the request was done.
 *
 * <p>An earlier step counts from when it was recorded, whatever date it was given, because the
 * agency heard nothing until then. Only the request itself can be dated in the past.
 */
record RequestTimes(
    ReviewType type,
    ReviewJournalIndex review,
    CaseJournalIndex index,
    Function<String, StepStatus> steps,
    BiFunction<Criterion, Facts, Finding> evaluator,
    SentRequests kept) {
  private static final Comparator<Anchored> BY_TIME =
      Comparator.comparing(anchored -> anchored.when().start());

  /** Returns when one of the agencies that owe a step was asked; empty if it has yet to be. */
  Optional<Anchored> of(StepStatus returns, String agency) {
    Step step = returns.step();
    Optional<Anchored> beforeMove = kept.requested(step, review, agency);
    if (beforeMove.isPresent()) {
      return beforeMove;
    }
    List<StepStatus> requests =
        type.requestsFor(step.id()).stream().map(duty -> steps.apply(duty.id())).toList();
    Optional<Anchored> sent =
        requests.stream()
            .flatMap(duty -> completion(duty, step).stream())
            .map(RequestTimes::happened)
            .min(BY_TIME);
    if (returns.state() == StepStatus.State.WAITS
        || (sent.isEmpty() && !requests.stream().allMatch(StepStatus::isDone))) {
      return Optional.empty();
    }
    Anchored start = sent.orElseGet(() -> recorded(review.opening()));
    // A request that is reported afterwards covers what was entered before it. Silence has no
    // entry.
    Stream<Anchored> later =
        Stream.concat(
                kept.includes(step, review) ? Stream.empty() : opening(step, step),
                selection(step, agency))
            .filter(event -> event.sequence() == 0 || event.sequence() > start.sequence());
    return Stream.concat(Stream.of(start), later).max(BY_TIME);
  }

  /** Returns when the agency became involved, and when it gave any answer that the step needs. */
  private Stream<Anchored> selection(Step step, String agency) {
    Stream<Anchored> declared =
        type.steps().stream()
            .flatMap(
                other ->
                    other instanceof Step.Obligation duty && !duty.involving().isEmpty()
                        ? answered(agency, duty.id(), duty.involving())
                        : Stream.empty());
    Optional<Anchored> involved =
        Stream.concat(review.naming(agency).map(RequestTimes::happened), declared)
            .min(BY_TIME)
            .filter(when -> step.owner() instanceof Owner.EachInvolvedAgency);
    Optional<Anchored> qualified =
        step.guard().answered().stream()
            .flatMap(
                how ->
                    review.isDoneOutside(how.step())
                        ? review.naming(agency).map(RequestTimes::happened)
                        : answered(agency, how.step(), how.outcomes()))
            .min(BY_TIME);
    return Stream.concat(involved.stream(), qualified.stream());
  }

  private Stream<Anchored> answered(String agency, String step, Set<String> answers) {
    return review
        .answersOf(agency, step)
        .filter(
            known ->
                answers.isEmpty()
                    || ((StepDone) known.event()).answer().filter(answers::contains).isPresent())
        .map(RequestTimes::recorded);
  }

  /** Returns when each of the conditions for a step to open, or to be skipped, was met. */
  private Stream<Anchored> opening(Step step, Step returns) {
    StepGuard guard = step.guard();
    List<Anchored> times = new ArrayList<>();
    index
        .journal()
        .find(review.reopenedAt(step.id()))
        .map(RequestTimes::recorded)
        .ifPresent(times::add);
    guard.after().forEach(after -> passed(after.step(), returns).ifPresent(times::add));
    guard.either().stream()
        .filter(this::isMet)
        .flatMap(after -> passed(after.step(), returns).stream())
        .min(BY_TIME)
        .ifPresent(times::add);
    guard
        .onlyWhen()
        .ifPresent(
            condition -> {
              Finding now = evaluator.apply(condition, index.facts());
              index
                  .metSince(facts -> evaluator.apply(condition, facts).answer() == now.answer())
                  .map(RequestTimes::recorded)
                  .ifPresent(times::add);
              condition
                  .steps()
                  .flatMap(id -> completion(steps.apply(id), returns).stream())
                  .map(RequestTimes::recorded)
                  .forEach(times::add);
            });
    return times.stream();
  }

  private boolean isMet(StepGuard.After after) {
    StepStatus status = steps.apply(after.step());
    return status.state() == StepStatus.State.MET
        && (after.outcomes().isEmpty()
            || status.outcome().filter(after.outcomes()::contains).isPresent());
  }

  /** Returns when a prerequisite stopped holding the returns back. */
  private Optional<Anchored> passed(String id, Step returns) {
    StepStatus status = steps.apply(id);
    Step step = status.step();
    if (status.met().isEmpty() || step.doneWith().isPresent()) {
      Optional<Anchored> overtaken =
          step.guard()
              .neededUntil()
              .filter(decision -> status.overtaken())
              .flatMap(decision -> completion(steps.apply(decision), returns))
              .map(RequestTimes::recorded);
      return Stream.concat(opening(step, returns), overtaken.stream()).max(BY_TIME);
    }

    Optional<Anchored> entered = completion(status, returns).map(RequestTimes::recorded);
    // Silence and a substituted decision take effect without an entry for the step.
    return entered
        .filter(entry -> status.replacement().isEmpty())
        .or(() -> status.since().map(when -> new Anchored(when, status.sequence().orElse(0L))));
  }

  /** Returns the entry that completed a step. Repeating it does not restart the returns' time. */
  private Optional<KnownEntry> completion(StepStatus status, Step returns) {
    if (status.met().isEmpty()) {
      return Optional.empty();
    }
    return review.of(status.step().id()).stream()
        .filter(known -> known.sequence() > review.reopenedAt(returns.id()))
        .filter(
            known ->
                known.event() instanceof StepDone done
                    ? done.agency().isEmpty()
                    : status.outcome().isPresent()
                        && ReviewJournalIndex.outcomeOf(known.event()).equals(status.outcome()))
        .findFirst()
        .or(() -> status.sequence().flatMap(index.journal()::find));
  }

  private static Anchored happened(KnownEntry known) {
    return new Anchored(known.happened(), known.sequence());
  }

  private static Anchored recorded(KnownEntry known) {
    return new Anchored(new AtInstant(known.entry().metadata().recorded()), known.sequence());
  }
}
