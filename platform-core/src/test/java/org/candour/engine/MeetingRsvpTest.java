package org.candour.engine;

import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.MeetingScenario.called;
import static org.candour.engine.MeetingScenario.listed;
import static org.candour.engine.TestDates.at;
import static org.candour.engine.TestDates.day;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.journal.MeetingEvent.MeetingDetailsSet;
import org.candour.domain.journal.MeetingEvent.MeetingInvitationAnswered;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.meetings.AttendanceFigures;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.Invitees;
import org.candour.engine.meetings.Invitees.Invitee;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Invitees say whether they will attend a meeting")
class MeetingRsvpTest {
  private final MeetingScenario ahead = MeetingScenario.booked("panel");

  private static JournalEvent rsvp(PersonId person, boolean comes, PersonId... deputy) {
    return new MeetingInvitationAnswered("m1", person, comes, List.of(deputy).stream().findFirst());
  }

  private static List<Invitee> expected(MeetingScenario sessions) {
    return new Invitees(sessions.bodyFile(), sessions.status()).all();
  }

  private static List<PersonId> awaitingReply(MeetingScenario sessions) {
    return expected(sessions).stream()
        .filter(invitee -> invitee.reply().isEmpty())
        .map(Invitee::person)
        .toList();
  }

  @Test
  void including_holders_of_conditional_seats_once_a_matching_case_is_on_the_agenda() {
    assertEquals(
        List.of(PeopleFixtures.DIRECTOR, PeopleFixtures.INSPECTOR, PeopleFixtures.NURSE),
        awaitingReply(ahead));
    MeetingScenario school = ahead.by(PeopleFixtures.MANAGER).records(listed("school"));
    assertTrue(awaitingReply(school).contains(PeopleFixtures.HEAD));
  }

  @Test
  void and_may_send_a_deputy_whom_the_policy_allows() {
    MeetingScenario sent =
        ahead
            .by(PeopleFixtures.INSPECTOR)
            .records(rsvp(PeopleFixtures.INSPECTOR, false, PeopleFixtures.SERGEANT));
    assertEquals(List.of(PeopleFixtures.DIRECTOR, PeopleFixtures.NURSE), awaitingReply(sent));
    assertTrue(
        new Invitees(sent.bodyFile(), sent.status()).people().contains(PeopleFixtures.SERGEANT),
        "the deputy has it in their calendar");
    assertMessages(
        ahead
            .by(PeopleFixtures.NURSE)
            .isRefused(rsvp(PeopleFixtures.NURSE, false, PeopleFixtures.SERGEANT)),
        "That person is not a deputy for this member.");
  }

  @Test
  void for_themselves_and_the_business_unit_for_others() {
    assertMessages(
        ahead.by(PeopleFixtures.NURSE).isRefused(rsvp(PeopleFixtures.INSPECTOR, false)),
        "You cannot reply to an invitation for another person.");
    assertEquals(
        List.of(PeopleFixtures.DIRECTOR, PeopleFixtures.NURSE),
        awaitingReply(
            ahead.by(PeopleFixtures.MANAGER).records(rsvp(PeopleFixtures.INSPECTOR, false))));
    assertMessages(
        ahead.by(PeopleFixtures.CLERK).isRefused(rsvp(PeopleFixtures.CLERK, true)),
        "That person is not invited to this meeting.");
  }

  @Test
  void again_once_it_is_moved_and_until_it_is_over() {
    MeetingScenario meetingScenario =
        ahead.by(PeopleFixtures.NURSE).records(rsvp(PeopleFixtures.NURSE, true));
    MeetingScenario moved =
        meetingScenario
            .by(PeopleFixtures.MANAGER)
            .records(new MeetingEvent.MeetingRescheduled("m1", at("Thu 12 Mar 2026 14:00")));
    assertEquals(3, awaitingReply(moved).size());
    MeetingScenario over = moved.on("Fri 13 Mar 2026 9:00");
    assertMessages(
        over.by(PeopleFixtures.NURSE).isRefused(rsvp(PeopleFixtures.NURSE, false)),
        "This meeting has already taken place.");
    assertEquals(
        2,
        awaitingReply(over.by(PeopleFixtures.MANAGER).records(rsvp(PeopleFixtures.NURSE, false)))
            .size());
  }

  @Test
  void and_join_online_only_at_a_valid_url() {
    for (String link : List.of("http://example.org/1", "javascript:alert(1)", "https://", "a b")) {
      assertEquals(
          1, ahead.by(PeopleFixtures.MANAGER).isRefused(link(new Value.Text(link))).size(), link);
    }
    ahead
        .by(PeopleFixtures.MANAGER)
        .records(link(new Value.Text("https://video.example.org/j/1?p=2")));
    ahead.by(PeopleFixtures.MANAGER).records(link(new Value.NotKnown()));
  }

  @Test
  void and_cannot_change_where_it_is_held_unless_they_chair_it() {
    JournalEvent link = link(new Value.Text("https://video.example.org/j/2"));
    for (JournalEvent change :
        List.of(link, new MeetingEvent.MeetingModeChanged("m1", MeetingMode.REMOTE))) {
      assertEquals(
          "Only the business unit or the chair can change a meeting’s details.",
          ahead.by(PeopleFixtures.NURSE).isRefused(change).get(0).message());
      ahead
          .on("Wed 11 Mar 2026 13:00")
          .with(PeopleFixtures.NURSE)
          .by(PeopleFixtures.MANAGER)
          .records(MeetingScenario.takesTheChair(PeopleFixtures.NURSE))
          .by(PeopleFixtures.NURSE)
          .records(change);
    }
  }

  @Test
  void though_a_member_who_books_a_meeting_gives_its_first_details() {
    JournalEvent link = link(new Value.Text("https://video.example.org/j/2"));
    MeetingScenario booked =
        MeetingScenario.of("panel")
            .by(PeopleFixtures.NURSE)
            .records(called("m1", "Wed 11 Mar 2026 14:00"))
            .by(PeopleFixtures.MANAGER)
            .records(listed("baby"));

    assertEquals(
        1,
        booked
            .by(PeopleFixtures.NURSE)
            .records(link)
            .by(PeopleFixtures.NURSE)
            .isRefused(link)
            .size());
  }

  @Test
  void and_gain_no_right_by_recording_themselves_as_the_chair() {
    JournalEvent link = link(new Value.Text("https://video.example.org/j/2"));
    JournalEvent cancel =
        new MeetingEvent.MeetingCancelled("m1", Map.of("reason", new Value.Text("Snow.")));
    MeetingScenario taken =
        ahead
            .on("Wed 11 Mar 2026 13:00")
            .with(PeopleFixtures.NURSE, PeopleFixtures.DIRECTOR)
            .by(PeopleFixtures.NURSE)
            .records(MeetingScenario.takesTheChair(PeopleFixtures.NURSE));

    for (JournalEvent change : List.of(cancel, link)) {
      assertTrue(
          taken
              .by(PeopleFixtures.NURSE)
              .isRefused(change)
              .get(0)
              .message()
              .startsWith("Only the business unit or the chair"));
    }
    taken
        .by(PeopleFixtures.DIRECTOR)
        .records(MeetingScenario.takesTheChair(PeopleFixtures.NURSE))
        .by(PeopleFixtures.NURSE)
        .records(link);
  }

  private static JournalEvent link(Value link) {
    return new MeetingDetailsSet("m1", Map.of(MeetingDetailsSet.LINK, link));
  }

  @Test
  void so_that_apologies_are_counted_and_a_cancelled_meeting_is_not_an_absence() {
    MeetingScenario held =
        ahead
            .by(PeopleFixtures.INSPECTOR)
            .records(rsvp(PeopleFixtures.INSPECTOR, false, PeopleFixtures.SERGEANT))
            .on("Wed 11 Mar 2026 14:00")
            .with(PeopleFixtures.DIRECTOR)
            .by(PeopleFixtures.MANAGER)
            .records(
                MeetingScenario.arrives(
                    PeopleFixtures.SERGEANT, org.candour.domain.body.AttendanceClass.DEPUTY))
            .by(PeopleFixtures.MANAGER)
            .records(called("m2", "Thu 12 Mar 2026 14:00"))
            .by(PeopleFixtures.MANAGER)
            .records(
                new MeetingEvent.MeetingCancelled(
                    "m2", Map.of("reason", new Value.Text("Nobody can come."))))
            .on("Mon 16 Mar 2026 9:00");
    assertEquals(
        List.of(
            member(PeopleFixtures.DIRECTOR, "the seat of council", 1, 0, 0),
            member(PeopleFixtures.INSPECTOR, "the seat of police", 0, 1, 1),
            member(PeopleFixtures.NURSE, "the seat of icb", 0, 0, 0)),
        new AttendanceFigures(held.bodyFile(), held.now().instant())
            .since(day("Sun 1 Mar 2026")).stream()
                .map(
                    member ->
                        member(
                            member.person(),
                            member.seats().get(0),
                            member.came(),
                            member.apologies(),
                            member.deputies()))
                .toList());
  }

  @Test
  void and_one_who_shares_a_seat_is_absent_only_if_it_was_left_empty() {
    List<Appointment> all = new ArrayList<>(PeopleFixtures.APPOINTMENTS.all());
    LocalDate since = day("Mon 1 Jan 2024");
    all.add(
        new Appointment(
            PeopleFixtures.OFFICER, "police", new HoldsPost("inspector"), since, Optional.empty()));
    all.add(
        new Appointment(
            PeopleFixtures.CLERK, "icb", new HoldsPost("nurse"), since, Optional.empty()));
    MeetingScenario held = ahead.on("Wed 11 Mar 2026 14:00").with(PeopleFixtures.INSPECTOR);
    BodyFile file = held.bodyFile();
    BodyFile shared = RecordCopy.with(file, "appointments", new Appointments(all));

    assertEquals(
        List.of(PeopleFixtures.DIRECTOR, PeopleFixtures.NURSE, PeopleFixtures.CLERK),
        new AttendanceFigures(shared, held.now().instant())
            .since(since).stream()
                .filter(member -> member.came() < member.meetings())
                .map(AttendanceFigures.Member::person)
                .toList());
  }

  private static List<Object> member(
      PersonId person, String seat, int came, int apologies, int deputies) {
    return List.of(person, seat, came, apologies, deputies);
  }
}
