package org.candour.engine.progress;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.engine.progress.StepStanding.State;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.Happening.DecisionMade;
import org.candour.journal.Happening.DisagreementEscalated;
import org.candour.journal.Happening.DisagreementRaised;
import org.candour.journal.Happening.DisagreementSettled;
import org.candour.journal.Happening.EndorsementGiven;
import org.candour.pathway.Choice;
import org.candour.pathway.EndorsementOutcome;
import org.candour.pathway.Ladder;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Step;

/** Derives the status of one review's decisions and their endorsements. */
record DecisionsTaken(
    ReviewType type,
    ReviewRecord review,
    Map<String, Ladder> ladders,
    Map<String, DeemedAnswer> silent) {

  /** Returns the status of a decision that has been taken or is in disagreement. */
  Optional<StepStanding> recorded(Step.Decision step) {
    Optional<KnownEntry> made = made(step.id());
    Optional<KnownEntry> raised = review.last(step.id(), DisagreementRaised.class);
    long place = made.map(KnownEntry::place).orElse(0L);
    if (raised.isPresent() && raised.get().place() > place) {
      return Optional.of(StepStanding.withLadder(step, onLadder(step, raised.get())));
    }
    return made.map(known -> returnedOrMet(step, known));
  }

  /** Returns the disagreement's level: the first, or the one it was last escalated to. */
  private Optional<OnLadder> onLadder(Step.Decision step, KnownEntry raised) {
    return onLadder(step, raised, Long.MAX_VALUE);
  }

  private Optional<OnLadder> onLadder(Step.Decision step, KnownEntry raised, long before) {
    KnownEntry at =
        review.of(step.id()).stream()
            .filter(k -> k.what() instanceof DisagreementEscalated)
            .filter(k -> k.place() > raised.place() && k.place() < before)
            .reduce((a, b) -> b)
            .orElse(raised);
    int rung = at.what() instanceof DisagreementEscalated it ? it.rung() : 1;
    return step.ladder()
        .map(ladders::get)
        .map(ladder -> new OnLadder(ladder, rung, at.happened(), at.place()));
  }

  /** Returns the level that settled it, if the current decision is a settlement. */
  private Optional<OnLadder> settledOn(Step.Decision step, KnownEntry made) {
    return made.what() instanceof DisagreementSettled
        ? review.of(step.id()).stream()
            .filter(k -> k.what() instanceof DisagreementRaised && k.place() < made.place())
            .reduce((a, b) -> b)
            .flatMap(raised -> onLadder(step, raised, made.place()))
        : Optional.empty();
  }

  private StepStanding returnedOrMet(Step.Decision step, KnownEntry made) {
    String option =
        made.what() instanceof DecisionMade it
            ? it.option()
            : ((DisagreementSettled) made.what()).option();
    String label = step.option(option).map(Choice::label).orElse(option);
    StepStanding met = StepStanding.met(step, made, option, label).on(settledOn(step, made));
    List<StepStanding> answers =
        type.steps().stream()
            .filter(s -> s instanceof Step.Endorsement its && its.of().equals(step.id()))
            .flatMap(s -> answered((Step.Endorsement) s, made.place()).stream())
            .toList();
    return answers.stream().anyMatch(answer -> answer.state() == State.RETURNED)
        ? met.in(State.RETURNED)
        : replaced(step, met, answers);
  }

  /** If endorsers substituted their own decision, the latest substitution applies. */
  private static StepStanding replaced(
      Step.Decision step, StepStanding met, List<StepStanding> answers) {
    return answers.stream()
        .filter(answer -> instead(answer).isPresent())
        .max(Comparator.comparing(answer -> answer.met().orElseThrow().start()))
        .flatMap(
            answer ->
                instead(answer)
                    .flatMap(step::option)
                    .map(o -> met.replaced(o.id(), o.label(), answer.met().orElseThrow())))
        .orElse(met);
  }

  private static Optional<String> instead(StepStanding answer) {
    return answer
        .outcome()
        .flatMap(((Step.Endorsement) answer.step())::outcome)
        .flatMap(EndorsementOutcome::instead);
  }

  private Optional<KnownEntry> answerAfter(Step.Endorsement endorsement, long decided) {
    return review
        .last(endorsement.id(), EndorsementGiven.class)
        .filter(k -> k.place() > asked(endorsement, decided));
  }

  /**
   * Returns the sequence number of the decision from which this endorsement counts. That is an
   * earlier decision if other endorsers sent it back while leaving the remaining endorsements
   * valid.
   */
  private long asked(Step.Endorsement endorsement, long decided) {
    long since = decided;
    for (KnownEntry earlier : decisions(endorsement.of())) {
      if (earlier.place() < since && leftAlone(endorsement, earlier.place(), since)) {
        since = earlier.place();
      } else if (earlier.place() < since) {
        break;
      }
    }
    return since;
  }

  /**
   * Returns whether a decision was sent back only by other endorsers, all of whom left the
   * remaining endorsements valid.
   */
  private boolean leftAlone(Step.Endorsement endorsement, long from, long until) {
    List<StepStanding> returns =
        type.steps().stream()
            .filter(s -> s instanceof Step.Endorsement its && its.of().equals(endorsement.of()))
            .flatMap(s -> returns((Step.Endorsement) s, from, until))
            .toList();
    return !returns.isEmpty()
        && returns.stream()
            .allMatch(
                answer ->
                    !answer.step().id().equals(endorsement.id())
                        && answer
                            .outcome()
                            .flatMap(((Step.Endorsement) answer.step())::outcome)
                            .filter(EndorsementOutcome::restStands)
                            .isPresent());
  }

  private Stream<StepStanding> returns(Step.Endorsement step, long from, long until) {
    return review.of(step.id()).stream()
        .filter(k -> k.place() > from && k.place() < until)
        .filter(k -> k.what() instanceof EndorsementGiven)
        .filter(k -> goesBack(step, Optional.of(given(k))))
        .map(k -> StepStanding.met(step, k, given(k), label(step, given(k))));
  }

  /** Returns the status of an endorsement if the current decision has been answered. */
  Optional<StepStanding> recorded(Step.Endorsement step) {
    return made(step.of()).flatMap(decided -> answered(step, decided.place()));
  }

  /** Uses the explicit answer, or else the deemed answer. */
  private Optional<StepStanding> answered(Step.Endorsement step, long decided) {
    return answerAfter(step, decided)
        .map(answer -> StepStanding.met(step, answer, given(answer), label(step, given(answer))))
        .or(
            () ->
                Optional.ofNullable(silent.get(step.id()))
                    .filter(its -> its.decided() == decided)
                    .map(its -> silent(step, its)))
        .map(met -> goesBack(step, met.outcome()) ? met.in(State.RETURNED) : met)
        .map(met -> met.answering(sentBack(step)));
  }

  private StepStanding silent(Step.Endorsement step, DeemedAnswer its) {
    return StepStanding.silent(step, its, label(step, its.outcome()), sentBack(step));
  }

  private static String given(KnownEntry answer) {
    return ((EndorsementGiven) answer.what()).outcome();
  }

  private static String label(Step.Endorsement step, String outcome) {
    return step.outcome(outcome).map(EndorsementOutcome::label).orElse(outcome);
  }

  private static boolean goesBack(Step.Endorsement step, Optional<String> outcome) {
    return outcome
        .flatMap(step::outcome)
        .map(o -> o.effect() == EndorsementOutcome.Effect.RETURNS)
        .orElse(false);
  }

  /** Counts how many times an endorser sent the decision back. */
  int sentBack(Step.Endorsement step) {
    return (int)
        review.of(step.id()).stream()
            .filter(k -> k.what() instanceof EndorsementGiven)
            .filter(k -> goesBack(step, Optional.of(given(k))))
            .count();
  }

  private Optional<KnownEntry> made(String step) {
    return decisions(step).stream().findFirst();
  }

  /** Returns every decision on a step, latest first. */
  private List<KnownEntry> decisions(String step) {
    return review.of(step).stream()
        .filter(k -> k.what() instanceof DecisionMade || k.what() instanceof DisagreementSettled)
        .sorted(Comparator.comparing(KnownEntry::place).reversed())
        .toList();
  }
}
