package org.candour.engine.cases;

import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.ValidationResult;

/**
 * Checks whether a step is early or late. Too early may be refused. Too late is only flagged,
 * except that a plan, which can still be changed, may need a reason.
 */
record StepTimingValidator(Framework framework, StepStatus status, ValidationResult result) {
  private static final String LEFT_OUT =
      " The date is not shown because it is calculated from personal information.";

  /** Checks a step completed at this time. */
  void checkCompleted(EventTime when) {
    for (StepDeadline due : status.due()) {
      checkEarly(due, when, "happened");
      if (due.waivedOpening().filter(opens -> opens.tooEarly(when)).isPresent()) {
        result.note(Optional.of(due.rule()), "Completed ahead of the local timetable.");
      }
      tooEarly(due, when)
          .filter(reason -> staysOwedIfEarly(due))
          .ifPresent(
              reason ->
                  result.refuseOrLeaveOwed(
                      reason, "This was done too early, so it must be done again."));
      if (passed(due, when)) {
        flagLate(due, when);
      }
    }
  }

  /**
   * Checks a step planned for this time.
   *
   * @param input the field that holds the time, for error messages
   */
  void checkPlanned(EventTime when, String input) {
    for (StepDeadline due : status.due()) {
      checkEarly(due, when, input);
      if (passed(due, when)) {
        tooLate(due, when, input);
      }
    }
  }

  /**
   * Checks a corrected time. A correction records what happened, so nothing is refused, but a day
   * that a rule did not allow is flagged so that a correction cannot bypass the rule unnoticed.
   * Lateness is evident from the date itself.
   */
  void checkCorrected(EventTime when) {
    for (StepDeadline due : status.due()) {
      Stream.concat(tooEarly(due, when).stream(), onBlackoutDay(due, when).stream())
          .forEach(
              reason ->
                  result.note(
                      Optional.of(due.rule()),
                      "Corrected to a date that the procedure does not allow."
                          + (usesPersonalFact(due) ? LEFT_OUT : " " + reason.message())));
    }
  }

  /**
   * A duty is not met during its waiting period, even if the rule only warns of it. A publication
   * is the exception, because it cannot be done again.
   */
  private boolean staysOwedIfEarly(StepDeadline due) {
    return due.rule().level().compareTo(Enforcement.WARN) >= 0
        && status.step() instanceof Step.Obligation duty
        && duty.publishes().isEmpty()
        && duty.limits().stream()
            .anyMatch(
                limit ->
                    limit.rule().equals(due.rule())
                        && limit.shape() instanceof TimeLimitShape.NotBefore);
  }

  private boolean passed(StepDeadline due, EventTime when) {
    return (status.overtaken() || due.state() != StepDeadline.State.MISSED)
        && due.dueBefore().map(before -> !when.start().isBefore(before)).orElse(false);
  }

  private void flagLate(StepDeadline due, EventTime when) {
    String how =
        usesPersonalFact(due) ? LEFT_OUT : " How this date is worked out: " + due.message();
    if (due.target()) {
      result.note(Optional.of(due.rule()), "Completed after its target date." + how);
    } else {
      // The amount of lateness would reveal the omitted date.
      String by =
          usesPersonalFact(due)
              ? ""
              : due.lateAt(when).map(": "::concat).map(l -> l + " late").orElse("");
      result.flagLate(due.rule(), "Completed after the due date" + by + "." + how);
    }
  }

  private void checkEarly(StepDeadline due, EventTime when, String input) {
    tooEarly(due, when).ifPresent(reason -> against(due, reason.about(input), "Too early for “"));
    onBlackoutDay(due, when)
        .ifPresent(reason -> against(due, reason.about(input), "Date not allowed for “"));
  }

  /** Returns the refusal if the day is a blackout day. */
  static Optional<Reason> onBlackoutDay(StepDeadline due, EventTime when) {
    return due.blackoutDays()
        .filter(days -> days.holds(when.day()))
        .map(
            days ->
                Reason.of(
                        due.rule(),
                        "happened",
                        "“"
                            + due.stepName()
                            + "” cannot be on "
                            + LondonTime.format(when.day())
                            + ": not "
                            + days.displayText()
                            + ".")
                    .withRemedy(
                        "Enter "
                            + LondonTime.format(days.firstAllowedFrom(when.day()))
                            + " or later."));
  }

  static Optional<Reason> tooEarly(StepDeadline due, EventTime when) {
    return due.opens()
        .filter(opens -> opens.tooEarly(when))
        .map(
            opens ->
                Reason.of(
                        due.rule(),
                        "happened",
                        when.displayText()
                            + " is too early for “"
                            + due.stepName()
                            + "”. The earliest date is "
                            + opens.date()
                            + ".")
                    .withRemedy("Enter " + opens.date() + " or later."));
  }

  private void tooLate(StepDeadline due, EventTime when, String input) {
    String message =
        when.displayText()
            + " is after the due date for “"
            + due.stepName()
            + "”. "
            + due.message();
    if (due.target()) {
      result.note(
          Optional.of(due.rule()),
          usesPersonalFact(due) ? "Planned after its target date." : message);
      return;
    }
    Reason reason =
        Reason.of(due.rule().overridable(), input, message)
            .withRemedy("Enter an earlier date if you can.");
    against(due, reason, "Planned after the due date for “");
  }

  private void against(StepDeadline due, Reason reason, String prefix) {
    result.addViolation(
        reason,
        usesPersonalFact(due) ? prefix + due.stepName() + "”." + LEFT_OUT : reason.message());
  }

  private boolean usesPersonalFact(StepDeadline due) {
    Step step = status.step();
    return step.limits().stream()
        .filter(l -> l.rule().equals(due.rule()))
        .map(TimeLimit::shape)
        .flatMap(s -> s.anchors().stream())
        .flatMap(DeadlineAnchor::parts)
        .anyMatch(this::usesPersonalFact);
  }

  private boolean usesPersonalFact(DeadlineAnchor anchor) {
    return anchor instanceof DeadlineAnchor.FactDate fact
        && Optional.ofNullable(framework.facts().get(fact.fact()))
            .map(Field::personal)
            .orElse(false);
  }
}
