package org.candour.api.meetings;

import java.util.List;
import java.util.Optional;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.MeetingMode;

/** A meeting attendee, with their seat if they have one. */
public record AttendeeResponse(
    String person,
    String name,
    Optional<String> agency,
    Optional<String> seat,
    AttendanceClass as,
    MeetingMode mode) {
  public static AttendeeResponse of(Attendee attendee) {
    return new AttendeeResponse(
        attendee.person().value(),
        attendee.shownAs(),
        attendee.agency(),
        attendee.seat(),
        attendee.as(),
        attendee.mode());
  }

  static List<AttendeeResponse> all(List<Attendee> many) {
    return many.stream().map(AttendeeResponse::of).toList();
  }
}
