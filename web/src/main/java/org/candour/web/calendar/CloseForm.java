package org.candour.web.calendar;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.candour.casework.closure.Foretold;
import org.candour.casework.command.Command;
import org.candour.casework.request.Caller;
import org.candour.rule.Reason;
import org.candour.web.form.Dated;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Question.Parts;
import org.candour.web.form.Submitted;
import org.candour.web.shared.Link;

/** The submitted day or period to close. Without a last day it covers a single day. */
record CloseForm(Caller caller, Submitted said) {
  private static final String FROM = "from";
  private static final String UNTIL = "until";
  private static final String NAME = "name";

  private Optional<LocalDate> day(String field) {
    return Dated.read(field, said).when().map(when -> when.day());
  }

  List<FieldError> wrong() {
    List<FieldError> wrong = new ArrayList<>();
    Dated from = Dated.read(FROM, said);
    from.wrong().ifPresent(w -> wrong.add(FieldError.input(FROM, "The day " + w)));
    if (from.when().isEmpty() && from.wrong().isEmpty()) {
      wrong.add(FieldError.input(FROM, "Enter the day, or the first day"));
    }
    Dated.read(UNTIL, said)
        .wrong()
        .ifPresent(w -> wrong.add(FieldError.input(UNTIL, "The last day " + w)));
    if (said.text(NAME).isEmpty()) {
      wrong.add(FieldError.input(NAME, "Say why it is closed"));
    }
    return wrong;
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  static FieldError wrong(Reason reason) {
    String field = reason.field().orElse("");
    return FieldError.of(reason, List.of(FROM, UNTIL, NAME).contains(field) ? field : "");
  }

  /** Builds the command. Call only after {@link #wrong} has returned no errors. */
  Command.CloseDays command() {
    LocalDate from = day(FROM).orElseThrow();
    return new Command.CloseDays(from, day(UNTIL).orElse(from), said.text(NAME));
  }

  /** Builds the input page. */
  ClosePage page(List<FieldError> wrong) {
    return page("", false, List.of(), ForetoldPart.none(), wrong);
  }

  /** Builds the preview of the deadlines that would move. */
  ClosePage page(Foretold foretold, List<Link> meetings) {
    return page(
        CalendarAddress.days(foretold.from(), foretold.until()),
        foretold.second(),
        meetings,
        ForetoldPart.of(foretold, caller),
        List.of());
  }

  private ClosePage page(
      String days,
      boolean second,
      List<Link> meetings,
      ForetoldPart moves,
      List<FieldError> wrong) {
    return new ClosePage(
        CalendarAddress.close(caller),
        CalendarAddress.all(caller),
        Parts.of(FROM, said),
        Parts.of(UNTIL, said),
        said.text(NAME),
        days,
        second,
        meetings,
        moves,
        said.carried(),
        UUID.randomUUID().toString(),
        ErrorSummary.of(wrong));
  }
}
