package org.candour.web.common.form;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.command.CommandOptions;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.OnDate;

/** The fields that any form may have besides its answers, which become its command's options. */
public final class CommandOptionFields {
  /** The reason for not following the procedure. */
  public static final Control<String> OVERRIDE_REASON = Control.narrative("why", "The reason");

  static final Control<EventTime> HAPPENED =
      Control.dateTime("happened", "The date it happened")
          .required("Enter when it happened")
          .onlyIf(CommandOptionFields::isPastEvent);
  static final Control<String> VERSION_TAG = Control.text("seen");

  private static final Control<String> BASIS =
      Control.text("basis")
          .check(
              Set.of("act", "report")::contains,
              "Select whether you are doing this now or it has already happened");

  /** Marks a basis that follows from the date, and so changes if the date does. */
  private static final String INFERRED = "basis-inferred";

  private CommandOptionFields() {}

  /**
   * Gives a form that says when it happened, but not on what basis, the basis that its date
   * implies. Today without a time means that the user is doing it now. Anything else is a report,
   * whose date is then checked as usual.
   */
  public static FormData withBasis(FormData data, LocalDate today) {
    if (!data.text(BASIS.name()).isEmpty()
        || !data.fields().containsKey(HAPPENED.name() + "-day")) {
      return data;
    }
    FormData report = data.with(BASIS.name(), "report").with(INFERRED, "yes");
    return saysOnly(today, report) ? report.with(BASIS.name(), "act") : report;
  }

  /** Whether a report gives this day as when it happened, without a time. */
  public static boolean saysOnly(LocalDate day, FormData report) {
    return HAPPENED.find(report).equals(Optional.of(new OnDate(day)));
  }

  static boolean isReportOnly(FormData data) {
    return isPastEvent(data) && !data.is(INFERRED, "yes");
  }

  public static CommandOptions options(FormData data) {
    return new CommandOptions(
            isPastEvent(data) ? EntryBasis.REPORT : EntryBasis.ACT,
            HAPPENED.find(data),
            Control.text(OVERRIDE_REASON.name()).find(data),
            VERSION_TAG.find(data),
            data.key())
        .confirmingMatches(data.matchReason());
  }

  /** Whether the user has given a reason for not following the procedure. */
  public static boolean hasReason(FormData data) {
    return !data.text(OVERRIDE_REASON.name()).isEmpty();
  }

  /** Checks the fields of a form that accepts a past event. */
  public static List<FieldError> validate(FormData data) {
    return Stream.of(OVERRIDE_REASON, BASIS, HAPPENED)
        .flatMap(control -> control.error(data).stream())
        .toList();
  }

  /** Whether the form reports something that has already happened. */
  public static boolean isPastEvent(FormData data) {
    return data.is("basis", "report");
  }
}
