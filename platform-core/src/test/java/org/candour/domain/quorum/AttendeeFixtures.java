package org.candour.domain.quorum;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.SeatTerms;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.RecordCopy;

/**
 * Factory methods for test attendees. By default an attendee is a member in their own agency's
 * seat.
 */
public final class AttendeeFixtures {
  private AttendeeFixtures() {}

  /** Creates a member who attends in person, in their agency's one-place seat. */
  static Attendee member(String agency, String... agencyTags) {
    return new Attendee(
        new PersonId(agency + "-member"),
        Optional.of(agency),
        Set.of(agencyTags),
        Set.of(),
        Optional.of(agency),
        Set.of(),
        AttendanceClass.MEMBER,
        MeetingMode.IN_ROOM,
        "Member of " + agency,
        new SeatTerms(agency, Optional.of(agency), 1, true, true));
  }

  public static Attendee inSeat(String seat, String... seatTags) {
    Attendee attendee = member(seat);
    return RecordCopy.with(attendee, "seatTags", Set.of(seatTags));
  }

  public static Attendee guest(String name, AttendanceClass attendanceClass) {
    return Attendee.guest(
        new PersonId(name), Optional.empty(), attendanceClass, MeetingMode.IN_ROOM, name);
  }

  public static Attendee named(String name, Attendee attendee) {
    return with(attendee, new PersonId(name), name, attendee.as(), attendee.mode());
  }

  public static Attendee deputyOf(Attendee member) {
    String name = "Deputy of " + member.shownAs();
    return with(member, new PersonId(name), name, AttendanceClass.DEPUTY, member.mode());
  }

  public static Attendee remote(Attendee attendee) {
    return with(attendee, attendee.person(), attendee.shownAs(), attendee.as(), MeetingMode.REMOTE);
  }

  static Attendee holding(String post, Attendee attendee) {
    return RecordCopy.with(attendee, "posts", Set.of(post));
  }

  /** Copies the attendee with different seat terms. */
  public static Attendee onTerms(Attendee attendee, int places, boolean counts, boolean votes) {
    return RecordCopy.with(
        attendee,
        "terms",
        new SeatTerms(attendee.terms().name(), attendee.terms().agency(), places, counts, votes));
  }

  /** Copies the attendee as a proxy sent by another agency. */
  static Attendee proxyFrom(String agency, Attendee attendee) {
    return new Attendee(
        new PersonId(agency + "-proxy"),
        Optional.of(agency),
        Set.of(),
        attendee.posts(),
        attendee.seat(),
        attendee.seatTags(),
        AttendanceClass.DEPUTY,
        attendee.mode(),
        "Proxy from " + agency,
        attendee.terms());
  }

  static List<Attendee> together(Stream<Attendee> attendees, Stream<Attendee> others) {
    return Stream.concat(attendees, others).toList();
  }

  /** Creates this many members, each in a separate seat. */
  static Stream<Attendee> members(int count, String name, String... seatTags) {
    return Stream.iterate(1, i -> i + 1).limit(count).map(i -> inSeat(name + " " + i, seatTags));
  }

  private static Attendee with(
      Attendee attendee,
      PersonId person,
      String name,
      AttendanceClass attendanceClass,
      MeetingMode mode) {
    return RecordCopy.with(
        attendee, Map.of("person", person, "as", attendanceClass, "mode", mode, "shownAs", name));
  }
}
