package org.candour.engine.meetings;

import java.time.Instant;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.Body;
import org.candour.domain.body.Seat;
import org.candour.domain.body.SeatResolver;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.MeetingEvent.MeetingCalled;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.meetings.Invitees.Invitee;

/**
 * Calculates the attendance of a body's members. Cancelled meetings and meetings with no recorded
 * attendance are not counted.
 */
public record AttendanceFigures(BodyFile bodyFile, Instant now) {

  /**
   * One member's attendance.
   *
   * @param meetings the meetings held while they had a seat, except those at which others who share
   *     it filled it
   * @param apologies the meetings they missed with apologies
   * @param deputies those missed meetings that their deputy attended
   */
  public record Member(
      PersonId person, List<String> seats, int meetings, int came, int apologies, int deputies) {
    private Member with(Invitee invitee, Set<PersonId> persons) {
      boolean here = persons.contains(person);
      boolean sent = sentDeputy(invitee, persons);
      boolean apology = !here && invitee.apologises();
      return new Member(
          person,
          invitee.seats(),
          meetings + 1,
          came + (here ? 1 : 0),
          apologies + (apology ? 1 : 0),
          deputies + (apology && sent ? 1 : 0));
    }
  }

  /** Returns attendance since a day, in the order in which members were first expected. */
  public List<Member> since(LocalDate first) {
    return between(first, LocalDate.MAX);
  }

  /** The same for the meetings held from the first day to the last, inclusive. */
  public List<Member> between(LocalDate first, LocalDate last) {
    Map<PersonId, Member> members = new LinkedHashMap<>();
    meetings()
        .flatMap(meeting -> new MeetingReader(bodyFile, now).read(meeting).stream())
        .filter(meeting -> !meeting.cancelled() && meeting.attended())
        .filter(meeting -> !meeting.startsAt().day().isBefore(first))
        .filter(meeting -> !meeting.startsAt().day().isAfter(last))
        .forEach(meeting -> count(meeting, members));
    return List.copyOf(members.values());
  }

  private Stream<String> meetings() {
    return bodyFile.journal().active(MeetingCalled.class).map(MeetingCalled::meeting);
  }

  private static boolean sentDeputy(Invitee invitee, Set<PersonId> present) {
    return invitee.reply().flatMap(reply -> reply.deputy()).filter(present::contains).isPresent();
  }

  /** Names the seats that have more holders than places, and had no place left empty. */
  private Set<String> sharedSeatsFilled(LocalDate day, List<Attendee> attendees) {
    Optional<Framework> framework = bodyFile.frameworks().on(day);
    Optional<Body> body = framework.flatMap(version -> version.body(bodyFile.body()));
    if (body.isEmpty()) {
      return Set.of();
    }
    SeatResolver seating =
        new SeatResolver(framework.orElseThrow().register(), body.get(), bodyFile.appointments());
    return body.get().seats().stream()
        .filter(
            seat ->
                seating.holders(seat, day).map(Appointment::person).distinct().count()
                    > seat.places())
        .filter(seat -> occupants(seat, attendees) >= seat.places())
        .map(Seat::name)
        .collect(Collectors.toSet());
  }

  private static long occupants(Seat seat, List<Attendee> attendees) {
    return attendees.stream()
        .filter(attendee -> attendee.seat().equals(Optional.of(seat.id())))
        .map(Attendee::person)
        .distinct()
        .count();
  }

  private void count(MeetingStatus meeting, Map<PersonId, Member> members) {
    List<Attendee> attendees =
        Stream.concat(meeting.present().stream(), meeting.left().stream()).toList();
    Set<String> covered = sharedSeatsFilled(meeting.startsAt().day(), attendees);
    Set<PersonId> persons = attendees.stream().map(Attendee::person).collect(Collectors.toSet());
    for (Invitee invitee : new Invitees(bodyFile, meeting).all()) {
      boolean represented = persons.contains(invitee.person()) || sentDeputy(invitee, persons);
      if (invitee.seats().stream().anyMatch(seat -> represented || !covered.contains(seat))) {
        members.merge(
            invitee.person(),
            new Member(invitee.person(), List.of(), 0, 0, 0, 0).with(invitee, persons),
            (before, member) -> before.with(invitee, persons));
      }
    }
  }
}
