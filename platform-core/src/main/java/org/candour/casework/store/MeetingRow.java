package org.candour.casework.store;

import java.time.Instant;
import java.time.LocalDate;
import org.candour.time.At;
import org.candour.time.Civil;
import org.candour.time.On;
import org.candour.time.When;

/** A row in the meetings projection. */
public record MeetingRow(String body, String meeting, Instant startsAt, String state, int items) {
  /**
   * Returns the start. A meeting without a time is stored as the start of its day, when no real
   * meeting takes place.
   */
  public When starts() {
    LocalDate day = Civil.dayOf(startsAt);
    return startsAt.equals(Civil.startOf(day)) ? new On(day) : new At(startsAt);
  }

  /** Returns whether the meeting is cancelled, and so left out of meeting lists. */
  public boolean calledOff() {
    return state.equals("called-off");
  }
}
