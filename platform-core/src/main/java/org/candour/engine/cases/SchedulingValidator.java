package org.candour.engine.cases;

import java.util.Optional;
import org.candour.domain.journal.ProgressEvent.DayPlanned;
import org.candour.domain.journal.ProgressEvent.SittingCalledOff;
import org.candour.domain.journal.ProgressEvent.SittingPlanned;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.EscalationPosition;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates putting a decision on a meeting's agenda, and planning the date of a step. Planning
 * ahead is always allowed.
 */
final class SchedulingValidator {
  private SchedulingValidator() {}

  static void validate(
      SittingPlanned sittingPlanned, CaseContext context, ValidationResult judgement) {
    context
        .review(sittingPlanned.review(), judgement)
        .flatMap(r -> context.step(r, sittingPlanned.step(), Step.class, judgement))
        .ifPresent(
            standing -> {
              if (standing.step() instanceof Step.Decision) {
                validate(sittingPlanned, standing, context, judgement);
              } else {
                validateEndorsementItem(sittingPlanned, standing, context, judgement);
              }
            });
  }

  /**
   * A body can also endorse another's decision at a meeting. No other kind of step goes on an
   * agenda.
   */
  private static void validateEndorsementItem(
      SittingPlanned sittingPlanned,
      StepStatus standing,
      CaseContext context,
      ValidationResult judgement) {
    Step step = standing.step();
    if (!(step instanceof Step.Endorsement) || !isPlannedBody(step.owner(), sittingPlanned)) {
      judgement.addViolation(
          Reason.integrity(
                  "step", "“" + step.name() + "” is not for this meeting to decide or respond to.")
              .withRemedy("Select a different step."));
    }
    if (standing.state() == State.NOT_ASKED) {
      judgement.addViolation(context.notRequiredReason(standing));
    }
    if (!context.isBusinessUnit() && !context.holds(step.owner())) {
      judgement.addViolation(notAuthorised());
    }
  }

  private static Reason notAuthorised() {
    return Reason.authority(
            "Only the business unit or a member of the group can change the agenda.")
        .withRemedy("Ask the business unit to put it on the agenda.");
  }

  /** Validates a planned date, which the step's owner or the business unit may set. */
  static void validateDay(DayPlanned dayPlanned, CaseContext context, ValidationResult judgement) {
    context
        .review(dayPlanned.review(), judgement)
        .flatMap(r -> context.step(r, dayPlanned.step(), Step.class, judgement))
        .ifPresent(standing -> validateDay(dayPlanned, standing, context, judgement));
  }

  private static void validateDay(
      DayPlanned dayPlanned, StepStatus standing, CaseContext context, ValidationResult judgement) {
    Step step = standing.step();
    if (standing.state() == State.NOT_ASKED) {
      judgement.addViolation(context.notRequiredReason(standing));
    }
    if (standing.state() == State.MET) {
      judgement.addViolation(
          Reason.integrity(
                  "step",
                  "“" + step.name() + "” has already been recorded, so its date cannot be changed.")
              .withRemedy("If the record is wrong, correct that entry."));
    }
    if (!context.isBusinessUnit() && !context.holds(step.owner())) {
      judgement.addViolation(
          Reason.authority(
                  "The date of “"
                      + step.name()
                      + "” can only be set by "
                      + step.owner().name()
                      + " or the business unit.")
              .withRemedy("Ask the business unit to set it."));
    }
    if (!context.reported()) {
      new StepTimingValidator(context.framework(), standing, judgement)
          .checkPlanned(dayPlanned.on(), "on");
      noteStepsLeftNoTime(dayPlanned.review(), standing, dayPlanned.on(), context, judgement);
    }
  }

  private static void validate(
      SittingPlanned sittingPlanned,
      StepStatus standing,
      CaseContext context,
      ValidationResult judgement) {
    Step.Decision step = (Step.Decision) standing.step();
    Optional<EscalationPosition> rung = standing.escalationPosition();
    Optional<Owner> taker = standing.takenBy(context.assessment().facts());
    boolean toSettle =
        rung.isPresent() && taker.filter(owner -> isPlannedBody(owner, sittingPlanned)).isPresent();
    if (!toSettle) {
      DecisionValidator.requireOpen(step, standing, context, judgement);
    } else if (standing.state() == State.MET && !context.needsReconsidering(standing)) {
      judgement.addViolation(DecisionValidator.alreadyDecided(standing));
    }
    if (standing.state() == State.NOT_ASKED) {
      judgement.addViolation(context.notRequiredReason(standing));
    }
    Owner decides = toSettle ? taker.get() : step.owner();
    if (!isPlannedBody(decides, sittingPlanned)) {
      judgement.addViolation(notThisMeeting(step, rung, taker.orElse(decides)));
    }
    if (!context.isBusinessUnit() && !context.holds(decides)) {
      judgement.addViolation(notAuthorised());
    }
    if (!context.reported()) {
      new StepTimingValidator(context.framework(), standing, judgement)
          .checkPlanned(sittingPlanned.on(), "startsAt");
      noteStepsLeftNoTime(
          sittingPlanned.review(), standing, sittingPlanned.on(), context, judgement);
    }
  }

  private static Reason notThisMeeting(
      Step.Decision step, Optional<EscalationPosition> rung, Owner takes) {
    return rung.map(at -> DisagreementValidator.notAtMeeting(at.ladder(), step, takes))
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
      SittingCalledOff sittingCalledOff,
      CaseContext context,
      CaseFile caseFile,
      ValidationResult judgement) {
    boolean planned =
        caseFile.journal().stream()
            .anyMatch(
                e ->
                    e.what() instanceof SittingPlanned plan
                        && plan.meeting().equals(sittingCalledOff.meeting())
                        && plan.item().equals(sittingCalledOff.item()));
    if (!planned) {
      judgement.addViolation(
          Reason.integrity("meeting", "This case is not on the agenda of that meeting."));
    }
    judgement.addViolation(context.outsiderRefusal());
  }

  /**
   * Notes each following step that is left no time. The date is omitted because it may be personal
   * data.
   */
  private static void noteStepsLeftNoTime(
      String review,
      StepStatus standing,
      EventTime on,
      CaseContext context,
      ValidationResult judgement) {
    context.assessment().review(review).stream()
        .flatMap(
            reviewStatus ->
                new FollowingSteps(reviewStatus, standing.step().id())
                    .deadlinesLeftNoTime(on.day()).stream())
        .forEach(
            due ->
                judgement.note(
                    Optional.of(due.rule()),
                    "This leaves no time for “" + due.stepName() + "”, which must follow it."));
  }

  private static boolean isPlannedBody(Owner owner, SittingPlanned planned) {
    return owner instanceof Owner.OfBody body && body.body().equals(planned.body());
  }
}
