package org.candour.domain.body.appointment;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;

/**
 * A person's appointment to a post, seat or other role on behalf of an agency, over a date range.
 *
 * @param agency the agency the person represents in this appointment
 * @param from the first day
 * @param until the last day, inclusive; empty if open-ended
 * @param left for an appointment ended with immediate effect, the instant on the last day from
 *     which it grants nothing; it still counts for the earlier part of that day
 */
public record Appointment(
    PersonId person,
    String agency,
    Holding holding,
    LocalDate from,
    Optional<LocalDate> until,
    Optional<Instant> left) {

  /** The agency of an appointment that is held on behalf of none. */
  public static final String NO_AGENCY = "";

  /** Creates an appointment that runs to the end of its last day. */
  public Appointment(
      PersonId person, String agency, Holding holding, LocalDate from, Optional<LocalDate> until) {
    this(person, agency, holding, from, until, Optional.empty());
  }

  /** Returns whether the appointment is held for at least part of the given day. */
  public boolean isActiveOn(LocalDate day) {
    return !day.isBefore(from) && until.map(last -> !day.isAfter(last)).orElse(true);
  }

  /**
   * Returns whether the appointment is still held at the end of the given day. If not, another may
   * follow it on that day.
   */
  public boolean isActiveThroughout(LocalDate day) {
    return isActiveOn(day) && !(left.isPresent() && until.filter(day::equals).isPresent());
  }

  public boolean isActiveAt(Instant moment) {
    return isActiveOn(LondonTime.dayOf(moment)) && left.map(moment::isBefore).orElse(true);
  }

  /** Returns a copy with the given last day and end instant. */
  public Appointment withEnd(Optional<LocalDate> last, Optional<Instant> moment) {
    return new Appointment(person, agency, holding, from, last, moment);
  }
}
