package org.candour.engine.cases;

import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.domain.journal.DecisionEvent.Agreed;
import org.candour.domain.journal.DecisionEvent.EndorsementGiven;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates an endorsement: there must be a decision to endorse, and the caller must be its
 * endorser.
 */
final class EndorsementValidator {
  private EndorsementValidator() {}

  static void validate(
      EndorsementGiven endorsementGiven,
      CaseContext context,
      CaseFile caseFile,
      ValidationResult judgement) {
    context
        .review(endorsementGiven.review(), judgement)
        .flatMap(r -> context.step(r, endorsementGiven.step(), Step.Endorsement.class, judgement))
        .ifPresent(
            standing -> {
              checkPreconditions(endorsementGiven, standing, context, judgement);
              checkEndorser(endorsementGiven, standing, context, caseFile, judgement);
            });
  }

  /** An answer given in time may still be reported after the deadline. */
  private static boolean answeredAlready(StepStatus standing, CaseContext context) {
    boolean inTime =
        standing
            .answering()
            .silence()
            .map(silent -> context.happened().start().isBefore(silent.since()))
            .orElse(false);
    return (standing.state() == State.MET || standing.state() == State.RETURNED)
        && !inTime
        && !context.needsReconsidering(standing);
  }

  private static Reason alreadyAnsweredReason(StepStatus standing) {
    return standing
        .answering()
        .silence()
        .map(
            silent ->
                silent
                    .why()
                    .withRemedy(
                        "If the response was given in time, record it as a past event with that date."))
        .orElseGet(() -> explicitlyAnsweredReason(standing));
  }

  private static Reason explicitlyAnsweredReason(StepStatus standing) {
    return Reason.integrity(
            "step",
            "“"
                + standing.step().name()
                + "” already has a response: "
                + standing.outcomeLabel().orElse("")
                + ".")
        .withRemedy(
            standing.state() == State.RETURNED
                ? "You can respond again when there is a new decision."
                : "If the record is wrong, correct that entry.");
  }

  /** Builds the refusal for sending a decision back more often than allowed. */
  static Reason sendBackLimitReached(Step.Endorsement step, EndorsementOutcome outcome) {
    return Reason.of(
            step.rule(),
            "outcome",
            "“"
                + outcome.label()
                + "” would send the decision back again, and “"
                + step.name()
                + "” has already done so as many times as the policy allows.")
        .withRemedy("Select a different response.");
  }

  /** Checks that this answer can be given now, regardless of who gives it. */
  static void checkPreconditions(
      EndorsementGiven endorsementGiven,
      StepStatus standing,
      CaseContext context,
      ValidationResult judgement) {
    Step.Endorsement step = (Step.Endorsement) standing.step();
    if (answeredAlready(standing, context)) {
      judgement.addViolation(alreadyAnsweredReason(standing));
    }
    context.checkTiming(standing, judgement);
    context.checkNotBlocked(
        endorsementGiven.review(), standing, endorsementGiven.outcome(), judgement);
    if (step.outcome(endorsementGiven.outcome()).isEmpty()) {
      String options =
          step.outcomes().stream().map(EndorsementOutcome::label).collect(Collectors.joining(", "));
      judgement.addViolation(
          Reason.input("outcome", "Select one of: " + options + ".").withRule(step.rule()));
    }
    step.outcome(endorsementGiven.outcome())
        .filter(outcome -> outcome.effect() == EndorsementOutcome.Effect.RETURNS)
        .filter(outcome -> step.returnLimitReached(standing.answering().sentBack()))
        .ifPresent(outcome -> judgement.addViolation(sendBackLimitReached(step, outcome)));
    step.outcome(endorsementGiven.outcome())
        .flatMap(EndorsementOutcome::instead)
        .ifPresent(
            option ->
                validateSubstitution(option, endorsementGiven.review(), step, context, judgement));
    ReferralValidator.AnswerSetValidator.validate(
        step.asks(),
        endorsementGiven.outcome(),
        endorsementGiven.answers(),
        context.assessment().facts(),
        judgement);
  }

  /** An endorser cannot substitute an option that could not have been decided in this case. */
  private static void validateSubstitution(
      String option,
      String review,
      Step.Endorsement step,
      CaseContext context,
      ValidationResult judgement) {
    context
        .assessment()
        .review(review)
        .flatMap(reviewStatus -> reviewStatus.step(step.of()))
        .ifPresent(
            decision -> {
              context.checkNotBlocked(review, decision, option, judgement);
              DecisionValidator.validateOption(
                  option, (Step.Decision) decision.step(), context, judgement);
            });
  }

  private static void checkEndorser(
      EndorsementGiven endorsementGiven,
      StepStatus standing,
      CaseContext context,
      CaseFile caseFile,
      ValidationResult judgement) {
    Step step = standing.step();
    if (!(step.owner() instanceof Owner.OfBody body)) {
      judgement.addViolation(context.checkAuthority(step.owner(), step.rule(), step.name()));
    } else if (endorsementGiven.sitting().isPresent()) {
      DecisionValidator.atMeeting(
          endorsementGiven.sitting(), step, body, Optional.empty(), context, judgement);
    } else {
      context.checkJointAct(
          body,
          step,
          judgement,
          () ->
              new MemberConsensusValidator(
                  context,
                  body,
                  Optional.empty(),
                  MemberConsensusValidator.to(
                      Agreed.to(endorsementGiven),
                      AgreementValidator.since(standing, context),
                      context,
                      caseFile),
                  step.rule()));
    }
  }
}
