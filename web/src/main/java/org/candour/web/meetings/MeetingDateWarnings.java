package org.candour.web.meetings;

import java.time.LocalDate;
import java.util.List;
import java.util.function.Function;
import org.candour.domain.time.EventTime;
import org.candour.web.common.form.FormData;

/**
 * The warnings about a proposed meeting date. Submitting the same date again confirms it.
 *
 * @param day the date that the warnings concern
 */
public record MeetingDateWarnings(String day, List<String> notes) {
  /** The hidden field that holds the date about which the user was already warned. */
  private static final String CONFIRMED_DATE = "meant";

  public static final MeetingDateWarnings NONE = new MeetingDateWarnings("", List.of());

  /** Returns the warnings about the start date in a form, if it has a valid one. */
  public static MeetingDateWarnings of(FormData data, Function<LocalDate, List<String>> warnings) {
    return MeetingControls.STARTS
        .find(data)
        .map(EventTime::day)
        .map(day -> new MeetingDateWarnings(day.toString(), warnings.apply(day)))
        .orElse(NONE);
  }

  /** Whether there are warnings that the user has not yet seen. */
  public boolean needsConfirmation(FormData formData) {
    return !notes.isEmpty() && !formData.is(CONFIRMED_DATE, day);
  }
}
