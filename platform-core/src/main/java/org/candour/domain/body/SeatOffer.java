package org.candour.domain.body;

import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.appointment.Appointment;

/** A seat that a person may take, with the attendance class and the appointment that gives it. */
public record SeatOffer(Seat seat, AttendanceClass as, Appointment by) {
  /**
   * Returns the attendee that results from taking this seat.
   *
   * @param posts the posts the person holds on that day
   */
  public Attendee toAttendee(
      Set<String> posts, MeetingMode mode, String shownAs, Register register) {
    return new Attendee(
        by.person(),
        Optional.of(by.agency()).filter(agency -> !agency.equals(Appointment.NO_AGENCY)),
        register.tagsOf(by.agency()),
        posts,
        Optional.of(seat.id()),
        seat.tags(),
        as,
        mode,
        shownAs,
        seat.terms());
  }
}
