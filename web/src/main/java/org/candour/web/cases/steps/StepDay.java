package org.candour.web.cases.steps;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.engine.cases.Following;
import org.candour.engine.progress.Offer.Act;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.time.Civil;
import org.candour.time.Reckoning;
import org.candour.time.When;
import org.candour.web.form.Dated;
import org.candour.web.form.FieldError;
import org.candour.web.form.Question;
import org.candour.web.form.Submitted;

/**
 * The date field of an action on a step: a new deadline, or the date planned for the step.
 *
 * @param review the review that the step belongs to
 */
record StepDay(Act act, ReviewStanding review, StepStanding step, Submitted said) {
  /** The hidden field that holds the date about which the user was already warned. */
  private static final String MEANT = "meant";

  /** Returns the field name, or empty if the action needs no date. */
  String field() {
    return switch (act) {
      case EXTEND -> "until";
      case PLAN_DAY -> "on";
      default -> "";
    };
  }

  boolean asked() {
    return !field().isEmpty();
  }

  /** Builds the view model. */
  StepPage.Day shown(List<FieldError> wrong) {
    Submitted its = asked() ? said : Submitted.nothing();
    return new StepPage.Day(
        field(),
        act == Act.EXTEND ? "New date" : "Day",
        act == Act.EXTEND
            ? "The last day on which it is in time. For example, 14 1 2026"
            : "The day it is planned for"
                + step.planned().map(when -> ", now " + Civil.words(when.day())).orElse("")
                + ". For example, 14 1 2026",
        Question.Parts.of(field(), its),
        asked() ? FieldError.with(field(), wrong) : "",
        asked() ? date().map(LocalDate::toString).orElse("") : "");
  }

  private Optional<LocalDate> date() {
    return Dated.read(field(), said).when().map(When::day);
  }

  /** Returns the warnings about the date. Submitting the same date again confirms it. */
  private List<String> notes(LocalDate day) {
    Stream<String> closed =
        Stream.concat(step.due().stream(), review.due().stream())
            .flatMap(due -> due.reckoning().stream())
            .map(Reckoning::calendar)
            .limit(1)
            .flatMap(
                calendar ->
                    calendar.closed(day).stream()
                        .map(
                            why ->
                                Civil.words(day)
                                    + " is not a working day ("
                                    + why
                                    + "). The next one is "
                                    + Civil.words(calendar.onOrAfter(day))
                                    + "."));
    Stream<String> following =
        act == Act.PLAN_DAY
            ? new Following(review, step.step().id())
                .leftNoDay(day).stream()
                    .map(
                        due ->
                            "It leaves no day for “" + due.stepName() + "”, which has to follow.")
                    .distinct()
            : Stream.empty();
    return Stream.concat(closed, following).toList();
  }

  /** Validates the submitted date. */
  List<FieldError> wrong() {
    String called = act == Act.EXTEND ? "new date" : "day";
    Dated day = Dated.read(field(), said);
    if (!asked()) {
      return List.of();
    }
    if (day.when().isPresent() && day.wrong().isEmpty()) {
      LocalDate its = day.when().get().day();
      List<String> notes = said.is(MEANT, its.toString()) ? List.of() : notes(its);
      return notes.isEmpty()
          ? List.of()
          : List.of(
              FieldError.input(
                  field(), String.join(" ", notes) + " Choose another day, or send it again"));
    }
    return List.of(
        FieldError.input(
            field(),
            day.wrong().map(w -> "The " + called + " " + w).orElse("Enter the " + called)));
  }

  /** Returns the date. Call only after {@link #wrong} has returned no errors. */
  When day() {
    return Dated.read(field(), said).when().orElseThrow();
  }
}
