package org.candour.web.cases.steps;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.assessment.Offer.Act;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.cases.FollowingSteps;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * The date field of an action on a step: a new deadline, or the planned date of the step.
 *
 * @param review the review that the step belongs to
 */
record StepDateField(Act act, ReviewStatus review, StepStatus step) {
  /** The hidden field that holds the date about which the user was already warned. */
  private static final String CONFIRMED_DATE = "meant";

  /** Returns the field name, or empty if the action needs no date. */
  String name() {
    return switch (act) {
      case EXTEND -> "until";
      case PLAN_DAY -> "on";
      default -> "";
    };
  }

  Control<EventTime> control() {
    String noun = act == Act.EXTEND ? "new date" : "day";
    return Control.dateTime(name(), "The " + noun)
        .required("Enter the " + noun)
        .onlyIf(data -> !name().isEmpty());
  }

  StepPage.Day toView(FormData data) {
    return new StepPage.Day(
        name(),
        step.planned().map(when -> LondonTime.format(when.day())).orElse(""),
        day(data).map(LocalDate::toString).orElse(""));
  }

  /**
   * Returns the warnings about the date as one error. Submitting the same date again confirms it.
   */
  List<FieldError> unconfirmedWarnings(FormData data) {
    Optional<LocalDate> day = day(data);
    if (day.isEmpty() || data.is(CONFIRMED_DATE, day.get().toString())) {
      return List.of();
    }
    List<String> warnings = new ArrayList<>();
    calendar().flatMap(calendar -> closedWarning(calendar, day.get())).ifPresent(warnings::add);
    if (act == Act.PLAN_DAY) {
      warnings.addAll(noTimeWarnings(day.get()));
    }
    if (warnings.isEmpty()) {
      return List.of();
    }
    return List.of(
        FieldError.input(
            name(), String.join(" ", warnings) + " Choose another day, or send it again"));
  }

  private Optional<LocalDate> day(FormData data) {
    return control().find(data).map(EventTime::day);
  }

  private Optional<WorkingCalendar> calendar() {
    return Stream.concat(step.due().stream(), review.due().stream())
        .flatMap(due -> due.calculation().stream())
        .map(DeadlineCalculation::calendar)
        .findFirst();
  }

  private static Optional<String> closedWarning(WorkingCalendar calendar, LocalDate day) {
    return calendar
        .closed(day)
        .map(
            why ->
                "%s is not a working day (%s). The next one is %s."
                    .formatted(
                        LondonTime.format(day), why, LondonTime.format(calendar.onOrAfter(day))));
  }

  private List<String> noTimeWarnings(LocalDate day) {
    FollowingSteps following = new FollowingSteps(review, step.step().id());
    return following.deadlinesLeftNoTime(day).stream()
        .map(due -> "This leaves no time for “" + due.stepName() + "”, which must come after it.")
        .distinct()
        .toList();
  }
}
