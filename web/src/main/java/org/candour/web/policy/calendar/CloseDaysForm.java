package org.candour.web.policy.calendar;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.candour.application.common.command.CalendarCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.calendar.ClosureImpact;
import org.candour.domain.rule.Reason;
import org.candour.web.common.Link;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question.Parts;

/** The submitted day or period to close. Without a last day it covers a single day. */
record CloseDaysForm(Caller caller, FormData submitted) {
  private static final String FROM = "from";
  private static final String UNTIL = "until";
  private static final String NAME = "name";

  private Optional<LocalDate> day(String field) {
    return DateInput.read(field, submitted).when().map(when -> when.day());
  }

  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>();
    DateInput from = DateInput.read(FROM, submitted);
    from.errors().ifPresent(w -> errors.add(FieldError.input(FROM, "The start date " + w)));
    if (from.when().isEmpty() && from.errors().isEmpty()) {
      errors.add(FieldError.input(FROM, "Enter the start date"));
    }
    DateInput.read(UNTIL, submitted)
        .errors()
        .ifPresent(w -> errors.add(FieldError.input(UNTIL, "The end date " + w)));
    if (submitted.text(NAME).isEmpty()) {
      errors.add(FieldError.input(NAME, "Enter a reason for the closure"));
    }
    return errors;
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  static FieldError errors(Reason reason) {
    String field = reason.field().orElse("");
    return FieldError.of(reason, List.of(FROM, UNTIL, NAME).contains(field) ? field : "");
  }

  /** Builds the command. Call only after {@link #errors} has returned no errors. */
  CalendarCommand.CloseDays command() {
    LocalDate from = day(FROM).orElseThrow();
    return new CalendarCommand.CloseDays(from, day(UNTIL).orElse(from), submitted.text(NAME));
  }

  /** Builds the input page. */
  CloseDaysPage page(List<FieldError> errors) {
    return page("", false, List.of(), ClosureImpactSection.none(), errors);
  }

  /** Builds the preview of the deadlines that would move. */
  CloseDaysPage page(ClosureImpact impact, List<Link> meetings) {
    return page(
        CalendarUrls.formatDays(impact.from(), impact.until()),
        impact.second(),
        meetings,
        ClosureImpactSection.of(impact, caller),
        List.of());
  }

  private CloseDaysPage page(
      String days,
      boolean second,
      List<Link> meetings,
      ClosureImpactSection moves,
      List<FieldError> errors) {
    return new CloseDaysPage(
        CalendarUrls.close(caller),
        CalendarUrls.all(caller),
        Parts.of(FROM, submitted),
        Parts.of(UNTIL, submitted),
        submitted.text(NAME),
        days,
        second,
        meetings,
        moves,
        submitted.carried(),
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors));
  }
}
