package org.candour.engine.assessment;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.DecisionEvent.DisagreementEscalated;
import org.candour.domain.journal.DecisionEvent.DisagreementRaised;
import org.candour.domain.journal.DecisionEvent.DisagreementSettled;
import org.candour.domain.journal.DecisionEvent.EndorsementGiven;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.validation.KnownEntry;

/** Derives the status of one review's decisions and their endorsements. */
record DecisionStatusReader(
    ReviewType type,
    ReviewJournalIndex review,
    Map<String, EscalationPath> escalationPaths,
    Map<String, DeemedAnswer> silent) {

  /** Returns the status of a decision that has been taken or is in disagreement. */
  Optional<StepStatus> recorded(Step.Decision step) {
    Optional<KnownEntry> made = latestDecision(step.id());
    Optional<KnownEntry> raised = review.last(step.id(), DisagreementRaised.class);
    long sequence = made.map(KnownEntry::sequence).orElse(0L);
    if (raised.isPresent() && raised.get().sequence() > sequence) {
      return Optional.of(
          StepStatus.escalated(step, escalationPosition(step, raised.get(), Long.MAX_VALUE)));
    }
    return made.map(known -> returnedOrMet(step, known));
  }

  /** Returns the disagreement's level: the first, or the one it was last escalated to. */
  private Optional<EscalationPosition> escalationPosition(
      Step.Decision step, KnownEntry raised, long before) {
    KnownEntry at =
        review.of(step.id()).stream()
            .filter(k -> k.event() instanceof DisagreementEscalated)
            .filter(k -> k.sequence() > raised.sequence() && k.sequence() < before)
            .reduce((a, b) -> b)
            .orElse(raised);
    int level =
        at.event() instanceof DisagreementEscalated disagreementEscalated
            ? disagreementEscalated.level()
            : 1;
    return step.escalationPath()
        .map(escalationPaths::get)
        .map(path -> new EscalationPosition(path, level, at.happened(), at.sequence()));
  }

  /** Returns the level that settled it, if the current decision is a settlement. */
  private Optional<EscalationPosition> settledOn(Step.Decision step, KnownEntry made) {
    return made.event() instanceof DisagreementSettled
        ? review.of(step.id()).stream()
            .filter(k -> k.event() instanceof DisagreementRaised && k.sequence() < made.sequence())
            .reduce((a, b) -> b)
            .flatMap(raised -> escalationPosition(step, raised, made.sequence()))
        : Optional.empty();
  }

  private StepStatus returnedOrMet(Step.Decision step, KnownEntry made) {
    String option = ReviewJournalIndex.decidedOption(made.event()).orElseThrow();
    String label = step.option(option).map(DecisionOption::label).orElse(option);
    StepStatus met =
        StepStatus.met(step, made, option, label).withEscalation(settledOn(step, made));
    List<StepStatus> answers =
        endorsementsOf(step.id()).flatMap(s -> answered(s, made.sequence()).stream()).toList();
    return answers.stream().anyMatch(answer -> answer.state() == State.RETURNED)
        ? met.withState(State.RETURNED)
        : replaced(step, met, answers);
  }

  private Stream<Step.Endorsement> endorsementsOf(String decision) {
    return type.steps().stream()
        .filter(step -> step instanceof Step.Endorsement e && e.of().equals(decision))
        .map(Step.Endorsement.class::cast);
  }

  /** If endorsers substituted their own decision, the latest substitution applies. */
  private static StepStatus replaced(Step.Decision step, StepStatus met, List<StepStatus> answers) {
    return answers.stream()
        .filter(answer -> substitutedOption(answer).isPresent())
        .max(Comparator.comparing(answer -> answer.met().orElseThrow().start()))
        .flatMap(
            answer ->
                substitutedOption(answer).flatMap(step::option).map(o -> met.replaced(o, answer)))
        .orElse(met);
  }

  private static Optional<String> substitutedOption(StepStatus answer) {
    return outcomeOf(answer).flatMap(EndorsementOutcome::instead);
  }

  private static Optional<EndorsementOutcome> outcomeOf(StepStatus answer) {
    return answer.outcome().flatMap(((Step.Endorsement) answer.step())::outcome);
  }

  private Optional<KnownEntry> answerAfter(Step.Endorsement endorsement, long decided) {
    return review
        .last(endorsement.id(), EndorsementGiven.class)
        .filter(
            k ->
                k.sequence() > countsSince(endorsement, decided)
                    || outlastsSignOff(endorsement, k));
  }

  /**
   * An outside body is not sent each later version, so its approval stands until it is reopened.
   */
  private boolean outlastsSignOff(Step.Endorsement endorsement, KnownEntry answer) {
    return OutsideApproval.repliedAt(type, endorsement.id()).isPresent()
        && !sendsBack(endorsement, Optional.of(given(answer)));
  }

  /**
   * Returns the sequence number of the decision from which this endorsement counts. That is an
   * earlier decision if other endorsers sent it back while leaving the remaining endorsements
   * valid.
   */
  private long countsSince(Step.Endorsement endorsement, long decided) {
    long since = decided;
    for (KnownEntry earlier : decisions(endorsement.of())) {
      if (earlier.sequence() < since && survivesSendBack(endorsement, earlier.sequence(), since)) {
        since = earlier.sequence();
      } else if (earlier.sequence() < since) {
        break;
      }
    }
    return since;
  }

  /**
   * Returns whether a decision was sent back only by other endorsers, all of whom left the
   * remaining endorsements valid.
   */
  private boolean survivesSendBack(Step.Endorsement endorsement, long from, long until) {
    List<StepStatus> returns =
        endorsementsOf(endorsement.of()).flatMap(s -> returns(s, from, until)).toList();
    return !returns.isEmpty()
        && returns.stream()
            .allMatch(
                answer ->
                    !answer.step().id().equals(endorsement.id())
                        && outcomeOf(answer)
                            .filter(EndorsementOutcome::keepsOtherSteps)
                            .isPresent());
  }

  private Stream<StepStatus> returns(Step.Endorsement step, long from, long until) {
    return review.of(step.id()).stream()
        .filter(k -> k.sequence() > from && k.sequence() < until)
        .filter(k -> k.event() instanceof EndorsementGiven)
        .filter(k -> sendsBack(step, Optional.of(given(k))))
        .map(k -> StepStatus.met(step, k, given(k), label(step, given(k))));
  }

  /** Returns the status of an endorsement if the current decision has been answered. */
  Optional<StepStatus> recorded(Step.Endorsement step) {
    return latestDecision(step.of())
        .map(KnownEntry::sequence)
        .or(() -> OutsideApproval.repliedAt(type, step.id()).map(approval -> Long.MAX_VALUE))
        .flatMap(decided -> answered(step, decided));
  }

  /** Uses the explicit answer, or else the deemed answer. */
  private Optional<StepStatus> answered(Step.Endorsement step, long decided) {
    return answerAfter(step, decided)
        .map(answer -> StepStatus.met(step, answer, given(answer), label(step, given(answer))))
        .or(
            () ->
                Optional.ofNullable(silent.get(step.id()))
                    .filter(deemedAnswer -> deemedAnswer.decided() >= countsSince(step, decided))
                    .map(deemed -> StepStatus.deemed(step, deemed, label(step, deemed.outcome()))))
        .map(met -> sendsBack(step, met.outcome()) ? met.withState(State.RETURNED) : met)
        .map(met -> met.answering(sentBack(step)));
  }

  private static String given(KnownEntry answer) {
    return ((EndorsementGiven) answer.event()).outcome();
  }

  private static String label(Step.Endorsement step, String outcome) {
    return step.outcome(outcome).map(EndorsementOutcome::label).orElse(outcome);
  }

  private static boolean sendsBack(Step.Endorsement step, Optional<String> outcome) {
    return outcome
        .flatMap(step::outcome)
        .map(o -> o.effect() == EndorsementOutcome.Effect.RETURNS)
        .orElse(false);
  }

  /** Counts how many times an endorser sent the decision back. */
  int sentBack(Step.Endorsement step) {
    return (int) returns(step, Long.MIN_VALUE, Long.MAX_VALUE).count();
  }

  private Optional<KnownEntry> latestDecision(String step) {
    return review.of(step).isEmpty() ? Optional.empty() : decisions(step).stream().findFirst();
  }

  /** Returns every decision on a step, latest first. */
  private List<KnownEntry> decisions(String step) {
    return review.of(step).stream()
        .filter(k -> k.event() instanceof DecisionMade || k.event() instanceof DisagreementSettled)
        .sorted(Comparator.comparing(KnownEntry::sequence).reversed())
        .toList();
  }
}
