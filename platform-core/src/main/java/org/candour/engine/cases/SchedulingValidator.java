package org.candour.engine.cases;

import java.util.Optional;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ProgressEvent.DecisionScheduled;
import org.candour.domain.journal.ProgressEvent.StepDatePlanned;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.EscalationPosition;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.participants.ReviewPanels;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates putting a decision on a meeting's agenda, and planning the date of a step. Planning
 * ahead is always allowed.
 */
final class SchedulingValidator {
  private SchedulingValidator() {}

  static void validate(
      DecisionScheduled sittingPlanned, CaseContext context, ValidationResult result) {
    context
        .review(sittingPlanned.review(), result)
        .flatMap(r -> context.step(r, sittingPlanned.step(), Step.class, result))
        .ifPresent(
            status -> {
              if (status.step() instanceof Step.Decision) {
                validate(sittingPlanned, status, context, result);
              } else if (status.step() instanceof Step.Obligation duty
                  && duty.metByMeetingOf().equals(Optional.of(sittingPlanned.body()))) {
                validateProgressItem(sittingPlanned, status, context, result);
              } else {
                validateEndorsementItem(sittingPlanned, status, context, result);
              }
            });
  }

  /**
   * A body can also endorse another's decision at a meeting. No other kind of step goes on an
   * agenda.
   */
  private static void validateEndorsementItem(
      DecisionScheduled sittingPlanned,
      StepStatus status,
      CaseContext context,
      ValidationResult result) {
    Step step = status.step();
    if (!(step instanceof Step.Endorsement) || !isPlannedBody(step.owner(), sittingPlanned)) {
      result.addViolation(
          Reason.integrity(
                  "step", "“" + step.name() + "” is not for this meeting to decide or respond to.")
              .withRemedy("Select a different step."));
    }
    if (status.state() == State.NOT_ASKED) {
      result.addViolation(context.notRequiredReason(status));
    }
    if (!context.isBusinessUnit() && !context.holds(step.owner())) {
      result.addViolation(notAuthorised());
    }
  }

  /** A duty that a meeting meets puts the case on the agenda without a decision to make. */
  private static void validateProgressItem(
      DecisionScheduled planned, StepStatus status, CaseContext context, ValidationResult result) {
    ReviewStatus review = context.assessment().review(planned.review()).orElseThrow();
    if (status.isDone() && !ReviewPanels.canMeet(review, status)) {
      result.addViolation(
          Reason.integrity("step", "“" + status.step().name() + "” needs no further meeting."));
    }
    if (!context.isBusinessUnit()
        && !context.holds(new Owner.OfBody(planned.body(), planned.body()))) {
      result.addViolation(notAuthorised());
    }
  }

  private static Reason notAuthorised() {
    return Reason.authority(
            "Only the business unit or a member of the group can change the agenda.")
        .withRemedy("Ask the business unit to put it on the agenda.");
  }

  /** Validates a planned date, which the step's owner or the business unit may set. */
  static void validateDay(
      StepDatePlanned dayPlanned, CaseContext context, ValidationResult result) {
    context
        .review(dayPlanned.review(), result)
        .ifPresent(
            review ->
                context
                    .step(review, dayPlanned.step(), Step.class, result)
                    .ifPresent(status -> validateDay(dayPlanned, review, status, context, result)));
  }

  private static void validateDay(
      StepDatePlanned dayPlanned,
      ReviewStatus review,
      StepStatus status,
      CaseContext context,
      ValidationResult result) {
    Step step = status.step();
    if (status.state() == State.NOT_ASKED) {
      result.addViolation(context.notRequiredReason(status));
    }
    if (status.state() == State.MET) {
      result.addViolation(
          Reason.integrity(
                  "step",
                  "“" + step.name() + "” has already been recorded, so its date cannot be changed.")
              .withRemedy("If the record is wrong, correct that entry."));
    }
    if (!context.isBusinessUnit() && !context.owns(review, status)) {
      result.addViolation(
          Reason.authority(
                  "The date of “"
                      + step.name()
                      + "” can only be set by "
                      + step.owner().name()
                      + " or the business unit.")
              .withRemedy("Ask the business unit to set it."));
    }
    if (!context.reported()) {
      new StepTimingValidator(context.framework(), status, result)
          .checkPlanned(dayPlanned.on(), "on");
      noteStepsLeftNoTime(dayPlanned.review(), status, dayPlanned.on(), context, result);
    }
  }

  private static void validate(
      DecisionScheduled sittingPlanned,
      StepStatus status,
      CaseContext context,
      ValidationResult result) {
    Step.Decision step = (Step.Decision) status.step();
    Optional<EscalationPosition> escalation = status.escalationPosition();
    Optional<Owner> taker = status.takenBy(context.assessment().facts());
    boolean toSettle =
        escalation.isPresent()
            && taker.filter(owner -> isPlannedBody(owner, sittingPlanned)).isPresent();
    if (!toSettle) {
      DecisionValidator.requireOpen(step, status, context, result);
    } else if (status.state() == State.MET && !context.needsReconsidering(status)) {
      result.addViolation(DecisionValidator.alreadyDecided(status));
    }
    if (status.state() == State.NOT_ASKED) {
      result.addViolation(context.notRequiredReason(status));
    }
    Owner decides = toSettle ? taker.get() : step.owner();
    if (!isPlannedBody(decides, sittingPlanned)) {
      result.addViolation(notThisMeeting(step, escalation, taker.orElse(decides)));
    }
    boolean escalated =
        status.state() == State.OPEN
            && context
                .assessment()
                .matter()
                .filter(matter -> matter.type().goesOnNextAgenda(step.id()))
                .isPresent();
    if (!context.isBusinessUnit() && !context.holds(decides) && !escalated) {
      result.addViolation(notAuthorised());
    }
    if (!context.reported()) {
      new StepTimingValidator(context.framework(), status, result)
          .checkPlanned(sittingPlanned.on(), "startsAt");
      noteStepsLeftNoTime(sittingPlanned.review(), status, sittingPlanned.on(), context, result);
    }
  }

  private static Reason notThisMeeting(
      Step.Decision step, Optional<EscalationPosition> escalation, Owner takes) {
    return escalation
        .map(position -> DisagreementValidator.notAtMeeting(position.path(), step, takes))
        .orElseGet(
            () ->
                Reason.of(
                        step.rule(),
                        "body",
                        "“"
                            + step.name()
                            + "” is decided by "
                            + takes.name()
                            + ", not by this meeting.")
                    .withRemedy("Refer it to " + takes.name() + "."));
  }

  /**
   * This event accompanies an entry in the body's journal, which is where the cancellation is
   * validated.
   */
  static void validateCancellation(
      ProgressEvent.BookingEnded sittingCalledOff,
      CaseContext context,
      CaseFile caseFile,
      ValidationResult result) {
    boolean planned =
        caseFile.journal().stream()
            .anyMatch(
                e ->
                    e.event() instanceof DecisionScheduled plan
                        && plan.meeting().equals(sittingCalledOff.meeting())
                        && plan.item().equals(sittingCalledOff.item()));
    if (!planned) {
      result.addViolation(
          Reason.integrity("meeting", "This case is not on the agenda of that meeting."));
    }
    result.addViolation(context.outsiderRefusal());
  }

  /**
   * Notes each following step that is left no time. The date is omitted because it may be personal
   * data.
   */
  private static void noteStepsLeftNoTime(
      String review,
      StepStatus status,
      EventTime on,
      CaseContext context,
      ValidationResult result) {
    context.assessment().review(review).stream()
        .flatMap(
            reviewStatus ->
                new FollowingSteps(reviewStatus, status.step().id())
                    .deadlinesLeftNoTime(on.day()).stream())
        .forEach(
            due ->
                result.note(
                    Optional.of(due.rule()),
                    "This leaves no time for “" + due.stepName() + "”, which must follow it."));
  }

  private static boolean isPlannedBody(Owner owner, DecisionScheduled planned) {
    return owner instanceof Owner.OfBody body && body.body().equals(planned.body());
  }
}
