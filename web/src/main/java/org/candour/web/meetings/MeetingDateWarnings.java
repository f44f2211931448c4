package org.candour.web.meetings;

import java.util.List;
import java.util.Optional;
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

  static MeetingDateWarnings of(Optional<EventTime> when, List<String> notes) {
    return new MeetingDateWarnings(when.map(w -> w.day().toString()).orElse(""), notes);
  }

  /** Whether there are warnings that the user has not yet seen. */
  boolean needsConfirmation(FormData formData) {
    return !notes.isEmpty() && !formData.is(CONFIRMED_DATE, day);
  }
}
