package org.candour.casework.store;

import java.time.Instant;
import java.time.LocalDate;
import org.candour.time.At;
import org.candour.time.Civil;
import org.candour.time.On;
import org.candour.time.When;

/** A meeting in the index of meetings. */
public record MeetingRow(String body, String meeting, Instant startsAt, String state, int items) {
  /** A meeting without an hour is kept by the start of its day, at which nobody meets. */
  public When starts() {
    LocalDate day = Civil.dayOf(startsAt);
    return startsAt.equals(Civil.startOf(day)) ? new On(day) : new At(startsAt);
  }

  /** Whether it is not held, and so stands in no list of meetings. */
  public boolean calledOff() {
    return state.equals("called-off");
  }
}
