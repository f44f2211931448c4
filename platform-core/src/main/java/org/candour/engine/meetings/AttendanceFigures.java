package org.candour.engine.meetings;

import java.time.Instant;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.body.Attendee;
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
   * @param meetings the meetings held while they had a seat
   * @param apologies the meetings they missed with apologies
   * @param deputies those missed meetings that their deputy attended
   */
  public record Member(
      PersonId person, List<String> seats, int meetings, int came, int apologies, int deputies) {
    private Member with(Invitee invitee, Set<PersonId> persons) {
      boolean here = persons.contains(person);
      boolean sent =
          invitee
              .reply()
              .flatMap(meetingAnswered -> meetingAnswered.deputy())
              .filter(persons::contains)
              .isPresent();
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

  /** Returns attendance from one day to another, inclusive. */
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

  private void count(MeetingStatus meeting, Map<PersonId, Member> members) {
    Set<PersonId> persons =
        Stream.concat(meeting.present().stream(), meeting.left().stream())
            .map(Attendee::person)
            .collect(Collectors.toSet());
    for (Invitee invitee : new Invitees(bodyFile, meeting).all()) {
      if (!invitee.seats().isEmpty()) {
        members.merge(
            invitee.person(),
            new Member(invitee.person(), List.of(), 0, 0, 0, 0).with(invitee, persons),
            (before, member) -> before.with(invitee, persons));
      }
    }
  }
}
