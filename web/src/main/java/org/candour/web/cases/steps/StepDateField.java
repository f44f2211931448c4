package org.candour.web.cases.steps;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Offer.Act;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.cases.FollowingSteps;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;

/**
 * The date field of an action on a step: a new deadline, or the planned date of the step.
 *
 * @param review the review that the step belongs to
 */
record StepDateField(Act act, ReviewStatus review, StepStatus step, FormData said) {
  /** The hidden field that holds the date about which the user was already warned. */
  private static final String CONFIRMED_DATE = "meant";

  /** Returns the field name, or empty if the action needs no date. */
  String field() {
    return switch (act) {
      case EXTEND -> "until";
      case PLAN_DAY -> "on";
      default -> "";
    };
  }

  boolean isRequired() {
    return !field().isEmpty();
  }

  /** Builds the view model. */
  StepPage.Day toView(List<FieldError> errors) {
    FormData formData = isRequired() ? said : FormData.empty();
    return new StepPage.Day(
        field(),
        act == Act.EXTEND ? "New date" : "Day",
        act == Act.EXTEND
            ? "The new due date. For example, 14 1 2026"
            : "The planned date"
                + step.planned().map(when -> ", now " + LondonTime.format(when.day())).orElse("")
                + ". For example, 14 1 2026",
        Question.Parts.of(field(), formData),
        isRequired() ? FieldError.messageFor(field(), errors) : "",
        isRequired() ? date().map(LocalDate::toString).orElse("") : "");
  }

  private Optional<LocalDate> date() {
    return DateInput.read(field(), said).when().map(EventTime::day);
  }

  /** Returns the warnings about the date. Submitting the same date again confirms it. */
  private List<String> warnings(LocalDate day) {
    Stream<String> closed =
        Stream.concat(step.due().stream(), review.due().stream())
            .flatMap(due -> due.calculation().stream())
            .map(DeadlineCalculation::calendar)
            .limit(1)
            .flatMap(
                calendar ->
                    calendar.closed(day).stream()
                        .map(
                            why ->
                                LondonTime.format(day)
                                    + " is not a working day ("
                                    + why
                                    + "). The next one is "
                                    + LondonTime.format(calendar.onOrAfter(day))
                                    + "."));
    Stream<String> following =
        act == Act.PLAN_DAY
            ? new FollowingSteps(review, step.step().id())
                .deadlinesLeftNoTime(day).stream()
                    .map(
                        due ->
                            "This leaves no time for “"
                                + due.stepName()
                                + "”, which must come after it.")
                    .distinct()
            : Stream.empty();
    return Stream.concat(closed, following).toList();
  }

  /** Validates the submitted date. */
  List<FieldError> validate() {
    String called = act == Act.EXTEND ? "new date" : "day";
    DateInput day = DateInput.read(field(), said);
    if (!isRequired()) {
      return List.of();
    }
    if (day.when().isPresent() && day.errors().isEmpty()) {
      LocalDate date = day.when().get().day();
      List<String> notes = said.is(CONFIRMED_DATE, date.toString()) ? List.of() : warnings(date);
      return notes.isEmpty()
          ? List.of()
          : List.of(
              FieldError.input(
                  field(), String.join(" ", notes) + " Choose another day, or send it again"));
    }
    return List.of(
        FieldError.input(
            field(),
            day.errors().map(w -> "The " + called + " " + w).orElse("Enter the " + called)));
  }

  /** Returns the date. Call only after {@link #validate} has returned no errors. */
  EventTime day() {
    return DateInput.read(field(), said).when().orElseThrow();
  }
}
