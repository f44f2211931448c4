package org.candour.engine.cases;

import java.util.Optional;
import org.candour.domain.criteria.Facts;
import org.candour.domain.journal.DecisionEvent.DisagreementEscalated;
import org.candour.domain.journal.DecisionEvent.DisagreementRaised;
import org.candour.domain.journal.DecisionEvent.DisagreementSettled;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.EscalationPosition;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates disagreements. A disagreement follows the framework's escalation path, and only the
 * level it has reached can settle it.
 */
final class DisagreementValidator {
  private DisagreementValidator() {}

  static void raised(
      DisagreementRaised disagreementRaised, CaseContext context, ValidationResult result) {
    context
        .review(disagreementRaised.review(), result)
        .flatMap(r -> context.step(r, disagreementRaised.step(), Step.Decision.class, result))
        .ifPresent(
            status -> {
              raised(status, context, result);
              DissentValidator.validateProposal(
                  disagreementRaised, (Step.Decision) status.step(), context, result);
            });
  }

  private static void raised(StepStatus status, CaseContext context, ValidationResult result) {
    Step.Decision step = (Step.Decision) status.step();
    if (step.escalationPath().isEmpty()) {
      result.addViolation(
          Reason.of(
                  step.rule(),
                  "step",
                  "The escalation route for “" + step.name() + "” is not set in the policy.")
              .withRemedy("Explain how the partners resolved it in the reasons for the decision."));
    }
    if (status.state() == State.WITH_LADDER) {
      result.addViolation(
          Reason.integrity(
                  "step", "A disagreement on “" + step.name() + "” has already been recorded.")
              .withRemedy("Record how it was settled."));
    } else if (status.state() == State.NOT_ASKED && !status.waitsFor().isEmpty()) {
      result.addViolation(status.waitsFor());
    } else if (!canDisagree(status, context)) {
      result.addViolation(
          Reason.integrity(
                  "step",
                  "“"
                      + step.name()
                      + "” is not awaiting a decision, so you cannot record a disagreement.")
              .withRemedy("Check the review’s outstanding tasks."));
    }
    // One dissenter is enough, so any member may record it without a meeting.
    if (!context.isBusinessUnit() && !context.holds(step.owner())) {
      result.addViolation(
          Reason.authority(
                  "A disagreement can only be recorded by "
                      + step.owner().name()
                      + " or the business unit.")
              .withRemedy("Ask the business unit to record it."));
    }
  }

  private static boolean canDisagree(StepStatus status, CaseContext context) {
    return status.escalationPosition().isEmpty()
        && (status.state() == State.OPEN
            || status.state() == State.RETURNED
            || context.needsReconsidering(status));
  }

  static void settled(
      DisagreementSettled disagreementSettled,
      CaseContext context,
      CaseFile caseFile,
      ValidationResult result) {
    context
        .review(disagreementSettled.review(), result)
        .flatMap(r -> context.step(r, disagreementSettled.step(), Step.Decision.class, result))
        .ifPresent(
            status ->
                new SettlementValidator(disagreementSettled, status, context, result)
                    .validate(caseFile));
  }

  /** Builds the refusal for settling or escalating before a disagreement has been recorded. */
  static Reason notReached(Step.Decision step, Optional<EscalationPath> path, String action) {
    return Reason.of(
            path.map(EscalationPath::rule).orElse(step.rule()),
            "step",
            "No disagreement on “"
                + step.name()
                + "” has been recorded, so there is nothing to "
                + action
                + ".")
        .withRemedy(
            "The decision goes to "
                + step.owner().name()
                + " first. Record their disagreement before you escalate it.");
  }

  /**
   * Builds the refusal for when the owner of the current escalation level cannot be determined.
   *
   * @param number the level reached
   * @param action the start of the sentence, such as "Who settles"
   */
  static Reason levelOwnerUnknown(
      EscalationPath path, int number, Facts facts, String action, Step step) {
    String question = action + " “" + step.name() + "” in this case ";
    if (path.from(number, facts).isEmpty()) {
      return Reason.of(path.rule(), question + "is not set in the policy.")
          .withRemedy("Check that the case details are correct.");
    }
    return Reason.of(path.rule(), question + "depends on information that has not been recorded.")
        .withRemedy(
            "Confirm the following in the case details: "
                + Sentence.withFullStop(String.join("; ", path.missingFacts(number, facts))));
  }

  /** Builds the refusal for a meeting acting on a matter that is with a post holder. */
  static Reason notAtMeeting(EscalationPath path, Step step, Owner owner) {
    return Reason.of(
            path.rule().at(Enforcement.REFUSE),
            "meeting",
            "“"
                + step.name()
                + "” has been escalated to "
                + owner.name()
                + ", so this meeting cannot settle it.")
        .withRemedy("Refer it to " + owner.name() + ".");
  }

  /** A level cannot act on a disagreement before it arrives there. The same day is allowed. */
  static void checkNotBeforeEscalation(
      EscalationPosition position, Step step, CaseContext context, ValidationResult result) {
    if (context.happened().day().isBefore(position.since().day())) {
      result.addViolation(
          Reason.integrity(
                  "happened",
                  "The disagreement on “"
                      + step.name()
                      + "” was escalated on "
                      + position.since().displayText()
                      + ". You entered "
                      + context.happened().displayText()
                      + ".")
              .withRemedy("Check the date. If the other date is wrong, correct that first."));
    }
  }

  static void escalated(
      DisagreementEscalated disagreementEscalated, CaseContext context, ValidationResult result) {
    context
        .review(disagreementEscalated.review(), result)
        .flatMap(r -> context.step(r, disagreementEscalated.step(), Step.Decision.class, result))
        .ifPresent(
            status -> {
              DissentValidator.validateProposal(
                  disagreementEscalated, (Step.Decision) status.step(), context, result);
              status
                  .escalation()
                  .filter(position -> status.state() == State.WITH_LADDER)
                  .ifPresentOrElse(
                      position ->
                          new EscalationValidator(
                                  disagreementEscalated, status, position, context, result)
                              .validate(),
                      () -> result.addViolation(nothingToEscalate(status, context)));
            });
  }

  private static Reason nothingToEscalate(StepStatus status, CaseContext context) {
    Step.Decision step = (Step.Decision) status.step();
    return notReached(
        step, step.escalationPath().map(context.framework().escalationPaths()::get), "escalate");
  }
}
