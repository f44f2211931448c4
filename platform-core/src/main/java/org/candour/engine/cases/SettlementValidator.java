package org.candour.engine.cases;

import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.journal.DecisionEvent.Agreed;
import org.candour.domain.journal.DecisionEvent.DisagreementSettled;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.EscalationPosition;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates the settlement of a disagreement by the escalation level it has reached. If that is a
 * body, the settlement is validated like any other decision of the body.
 */
record SettlementValidator(
    DisagreementSettled it, StepStatus standing, CaseContext context, ValidationResult judgement) {

  void validate(CaseFile caseFile) {
    Step.Decision step = (Step.Decision) standing.step();
    checkPreconditions(caseFile);
    ladder(step).ifPresent(l -> checkSettler(l, step, caseFile));
    DecisionValidator.recordTestResults(it.review(), context, judgement);
  }

  /** Checks that this settlement is possible now, regardless of who makes it. */
  void checkPreconditions(CaseFile caseFile) {
    Step.Decision step = (Step.Decision) standing.step();
    requireOpen(step);
    context.checkTiming(standing, judgement);
    context.checkNotBlocked(it.review(), standing, it.option(), judgement);
    DecisionValidator.validateOption(it.option(), step, context, judgement);
    ReferralValidator.AnswerSetValidator.validate(
        step.asks(), it.option(), it.answers(), context.assessment().facts(), judgement);
    it.adopts()
        .ifPresent(
            place ->
                DecisionValidator.validateAdoption(place, it, it.option(), caseFile, judgement));
    ScrutinyValidator.beforeDeciding(context, caseFile, judgement);
  }

  private Optional<EscalationPath> ladder(Step.Decision step) {
    return step.ladder().map(context.framework().ladders()::get);
  }

  /** A disagreement is settled once, unless the settlement needs reconsidering. */
  private void requireOpen(Step.Decision step) {
    if (standing.state() != State.WITH_LADDER && standing.escalationPosition().isPresent()) {
      if (standing.state() == State.MET && !context.needsReconsidering(standing)) {
        judgement.addViolation(DecisionValidator.alreadyDecided(standing));
      }
    } else if (standing.state() != State.WITH_LADDER) {
      judgement.addViolation(DisagreementValidator.notReached(step, ladder(step), "settle"));
    }
    standing
        .escalationPosition()
        .ifPresent(
            at -> DisagreementValidator.checkNotBeforeEscalation(at, step, context, judgement));
  }

  private void checkSettler(EscalationPath ladder, Step.Decision step, CaseFile caseFile) {
    Facts facts = context.assessment().facts();
    int from = standing.escalationPosition().map(EscalationPosition::from).orElse(1);
    Optional<EscalationPath.ReachedLevel> reached = ladder.from(from, facts);
    Optional<Owner> settles = reached.flatMap(EscalationPath.ReachedLevel::owner);
    if (settles.isEmpty()) {
      judgement.addViolation(
          DisagreementValidator.levelOwnerUnknown(ladder, from, facts, "Who settles", step));
    } else if (standing.escalationPosition().isPresent()
        && skipsLevel(ladder, reached.get(), settles.get())) {
      judgement.addViolation(
          Reason.of(
                  ladder.rule(),
                  "step",
                  "“"
                      + step.name()
                      + "” is with "
                      + settles.get().name()
                      + ". You cannot skip a stage of the escalation route.")
              .withRemedy("Ask " + settles.get().name() + " to settle it or escalate it to you."));
    } else if (settles.get() instanceof Owner.OfBody body) {
      validateBodySettlement(ladder, from, step, body, caseFile);
    } else if (it.sitting().isPresent()) {
      judgement.addViolation(DisagreementValidator.notAtMeeting(ladder, step, settles.get()));
    } else {
      judgement.addViolation(
          context.checkAuthority(
              settles.get(), ladder.rule(), "Settle the disagreement: " + step.name()));
    }
  }

  /** A body settles at a meeting or by the individual agreement of its members. */
  private void validateBodySettlement(
      EscalationPath ladder, int from, Step.Decision step, Owner.OfBody body, CaseFile caseFile) {
    EscalationPosition at =
        standing
            .escalationPosition()
            .orElseGet(() -> new EscalationPosition(ladder, from, context.happened(), 0L));
    Agreed asked = Agreed.to(it);
    boolean reportedByBusinessUnit = context.isBusinessUnit() && context.reported();
    if (it.sitting().isEmpty()
        && (reportedByBusinessUnit
            || !MemberConsensusValidator.latestAgreements(asked, at.place(), context, caseFile)
                .isEmpty())) {
      context.checkJointAct(
          body,
          step,
          judgement,
          () ->
              new MemberConsensusValidator(
                  context,
                  body,
                  step.businessIn(context.assessment().facts()),
                  MemberConsensusValidator.to(asked, at.place(), context, caseFile),
                  ladder.rule()));
      return;
    }
    DecisionValidator.atMeeting(it.sitting(), step, body, Optional.of(at), context, judgement);
    if (it.sitting().isEmpty()) {
      checkMayRecord(ladder, step, body);
    }
  }

  /**
   * Checks that the caller may record the body's settlement at all, before asking for the meeting.
   */
  private void checkMayRecord(EscalationPath ladder, Step.Decision step, Owner.OfBody body) {
    if (!context.isBusinessUnit()) {
      judgement.addViolation(
          context.checkAuthority(body, ladder.rule(), "Settle the disagreement: " + step.name()));
    }
  }

  /** Returns whether the settlement comes from a higher level than the disagreement has reached. */
  private boolean skipsLevel(
      EscalationPath ladder, EscalationPath.ReachedLevel reached, Owner settles) {
    Stream<Owner> higher =
        IntStream.rangeClosed(reached.number() + 1, ladder.rungs().size())
            .boxed()
            .flatMap(rung -> ladder.from(rung, context.assessment().facts()).stream())
            .flatMap(rung -> rung.owner().stream());
    return it.sitting()
        .map(Sitting::body)
        .map(met -> !isBody(settles, met) && higher.anyMatch(owner -> isBody(owner, met)))
        .orElseGet(() -> !context.holds(settles) && higher.anyMatch(context::holds));
  }

  private static boolean isBody(Owner owner, String body) {
    return owner instanceof Owner.OfBody ofBody && ofBody.body().equals(body);
  }
}
