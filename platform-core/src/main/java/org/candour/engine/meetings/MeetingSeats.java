package org.candour.engine.meetings;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.Body;
import org.candour.domain.body.Register;
import org.candour.domain.body.SeatResolver;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.criteria.Facts;
import org.candour.domain.journal.AttendanceEvent.Arrived;

/**
 * Assigns attendees to the seats they may take for a case. Attendees are shown by post or seat,
 * never by name.
 */
record MeetingSeats(Register register, Body body, Appointments appointments, LocalDate day) {

  /**
   * Returns an attendee for the meeting as a whole, seated if they have a seat for any of its
   * cases.
   */
  Attendee forMeeting(Arrived arrived, List<Facts> cases) {
    return cases.stream()
        .map(facts -> forCase(arrived, facts).get(0))
        .filter(a -> a.seat().isPresent())
        .findFirst()
        .orElseGet(() -> forCase(arrived, Facts.none()).get(0));
  }

  /**
   * Returns one attendee for each seat that the person takes for this case, or a guest if they have
   * none.
   */
  List<Attendee> forCase(Arrived arrived, Facts facts) {
    Set<String> posts = appointments.postsOf(arrived.person(), day);
    String shownAs = shownAs(arrived, posts);
    if (!arrived.as().seated()) {
      return List.of(guest(arrived, arrived.as(), shownAs).holding(posts));
    }
    List<Attendee> seated =
        new SeatResolver(register, body, appointments)
            .of(arrived.person(), shownAs, day, facts).offers().stream()
                .filter(o -> arrived.seat().map(o.seat().id()::equals).orElse(true))
                .filter(o -> o.as() == arrived.as())
                .map(o -> o.toAttendee(posts, arrived.mode(), shownAs, register))
                .toList();
    return seated.isEmpty()
        ? List.of(guest(arrived, AttendanceClass.INVITEE, shownAs).holding(posts))
        : seated;
  }

  private static Attendee guest(Arrived arrived, AttendanceClass attendanceClass, String shownAs) {
    return Attendee.guest(
        arrived.person(), arrived.agency(), attendanceClass, arrived.mode(), shownAs);
  }

  private String shownAs(Arrived arrived, Set<String> posts) {
    Optional<String> post =
        posts.stream()
            .sorted()
            .findFirst()
            .or(() -> appointments.firstReviewRoleOf(arrived.person(), day))
            .map(register::postName);
    Optional<String> agency = arrived.agency().map(register::agencyName);
    return post.map(
            postName ->
                agency
                    .filter(a -> !Register.mentionsAgency(postName, a))
                    .map(a -> postName + " (" + a + ")")
                    .orElse(postName))
        .or(() -> agency.map(a -> "A representative of " + a))
        .orElse("An attendee with no role");
  }
}
