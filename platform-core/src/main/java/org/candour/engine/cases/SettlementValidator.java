package org.candour.engine.cases;

import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.journal.DecisionEvent.DisagreementSettled;
import org.candour.domain.journal.DecisionEvent.MemberAgreed;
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
    DisagreementSettled settlement,
    StepStatus status,
    CaseContext context,
    ValidationResult result) {

  void validate(CaseFile caseFile) {
    Step.Decision step = (Step.Decision) status.step();
    checkPreconditions(caseFile);
    escalationPath(step).ifPresent(l -> checkSettler(l, step, caseFile));
    DecisionValidator.recordTestResults(settlement.review(), context, result);
  }

  /** Checks that this settlement is possible now, regardless of who makes it. */
  void checkPreconditions(CaseFile caseFile) {
    Step.Decision step = (Step.Decision) status.step();
    requireOpen(step);
    context.checkTiming(status, result);
    context.checkNotBlocked(settlement.review(), status, settlement.option(), result);
    DecisionValidator.validateOption(
        settlement.review(), settlement.option(), step, context, result);
    ReferralValidator.AnswerSetValidator.validateDecision(
        step,
        settlement.option(),
        SkippedWorkValidator.validate(
            settlement, DissentValidator.validate(settlement, result), context, result),
        context,
        result);
    settlement
        .adopts()
        .ifPresent(
            sequence ->
                DecisionValidator.validateAdoption(
                    sequence, settlement, settlement.option(), caseFile, result));
  }

  private Optional<EscalationPath> escalationPath(Step.Decision step) {
    return step.escalationPath().map(context.framework().escalationPaths()::get);
  }

  /** A disagreement is settled once, unless the settlement needs reconsidering. */
  private void requireOpen(Step.Decision step) {
    if (status.state() != State.WITH_LADDER && status.escalationPosition().isPresent()) {
      if (status.state() == State.MET && !context.needsReconsidering(status)) {
        result.addViolation(DecisionValidator.alreadyDecided(status));
      }
    } else if (status.state() != State.WITH_LADDER) {
      result.addViolation(DisagreementValidator.notReached(step, escalationPath(step), "settle"));
    }
    status
        .escalationPosition()
        .ifPresent(
            position ->
                DisagreementValidator.checkNotBeforeEscalation(position, step, context, result));
  }

  private void checkSettler(EscalationPath path, Step.Decision step, CaseFile caseFile) {
    Facts facts = context.assessment().facts();
    int from = status.escalationPosition().map(EscalationPosition::from).orElse(1);
    Optional<EscalationPath.ReachedLevel> reached = path.from(from, facts);
    Optional<Owner> settles = reached.flatMap(EscalationPath.ReachedLevel::owner);
    if (settles.isEmpty()) {
      result.addViolation(
          DisagreementValidator.levelOwnerUnknown(path, from, facts, "Who settles", step));
    } else if (status.escalationPosition().isPresent()
        && skipsLevel(path, reached.get(), settles.get())) {
      result.addViolation(
          Reason.of(
                  path.rule(),
                  "step",
                  "“"
                      + step.name()
                      + "” is with "
                      + settles.get().name()
                      + ". You cannot skip a stage of the escalation route.")
              .withRemedy("Ask " + settles.get().name() + " to settle it or escalate it to you."));
    } else if (settles.get() instanceof Owner.OfBody body) {
      validateBodySettlement(path, from, step, body, caseFile);
    } else if (settlement.sitting().isPresent()) {
      result.addViolation(DisagreementValidator.notAtMeeting(path, step, settles.get()));
    } else {
      result.addViolation(
          context.checkAuthority(
              settles.get(), path.rule(), "Settle the disagreement: " + step.name()));
    }
  }

  /** A body settles at a meeting or by the individual agreement of its members. */
  private void validateBodySettlement(
      EscalationPath path, int from, Step.Decision step, Owner.OfBody body, CaseFile caseFile) {
    EscalationPosition position =
        status
            .escalationPosition()
            .orElseGet(() -> new EscalationPosition(path, from, context.happened(), 0L));
    MemberAgreed asked = MemberAgreed.to(settlement);
    boolean reportedByBusinessUnit = context.isBusinessUnit() && context.reported();
    if (settlement.sitting().isEmpty()
        && (reportedByBusinessUnit
            || !MemberConsensusValidator.latestAgreements(
                    asked, position.sequence(), context, caseFile)
                .isEmpty())) {
      context.checkJointAct(
          body,
          step,
          result,
          () ->
              new MemberConsensusValidator(
                  context,
                  body,
                  step.businessIn(context.assessment().facts()),
                  MemberConsensusValidator.to(asked, position.sequence(), context, caseFile),
                  path.rule()));
      return;
    }
    DecisionValidator.atMeeting(
        settlement.sitting(), step, body, Optional.of(position), context, result);
    if (settlement.sitting().isEmpty()) {
      checkMayRecord(path, step, body);
    }
  }

  /**
   * Checks that the caller may record the body's settlement at all, before asking for the meeting.
   */
  private void checkMayRecord(EscalationPath path, Step.Decision step, Owner.OfBody body) {
    if (!context.isBusinessUnit()) {
      result.addViolation(
          context.checkAuthority(body, path.rule(), "Settle the disagreement: " + step.name()));
    }
  }

  /** Returns whether the settlement comes from a higher level than the disagreement has reached. */
  private boolean skipsLevel(
      EscalationPath path, EscalationPath.ReachedLevel reached, Owner settles) {
    Stream<Owner> higher =
        IntStream.rangeClosed(reached.number() + 1, path.levels().size())
            .boxed()
            .flatMap(level -> path.from(level, context.assessment().facts()).stream())
            .flatMap(level -> level.owner().stream());
    return settlement
        .sitting()
        .map(Sitting::body)
        .map(met -> !isBody(settles, met) && higher.anyMatch(owner -> isBody(owner, met)))
        .orElseGet(() -> !context.holds(settles) && higher.anyMatch(context::holds));
  }

  private static boolean isBody(Owner owner, String body) {
    return owner instanceof Owner.OfBody ofBody && ofBody.body().equals(body);
  }
}
