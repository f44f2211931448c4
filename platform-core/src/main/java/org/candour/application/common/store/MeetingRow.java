package org.candour.application.common.store;

import java.time.Instant;
import java.time.LocalDate;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;

/** A row in the meetings projection. */
public record MeetingRow(String body, String meeting, Instant startsAt, String state, int items) {
  /**
   * Returns the start. A meeting without a time is stored as the start of its day, when no real
   * meeting takes place.
   */
  public EventTime starts() {
    LocalDate day = LondonTime.dayOf(startsAt);
    return startsAt.equals(LondonTime.startOf(day)) ? new OnDate(day) : new AtInstant(startsAt);
  }

  /** Returns whether the meeting is cancelled, and so left out of meeting lists. */
  public boolean cancelled() {
    return state.equals("called-off");
  }
}
