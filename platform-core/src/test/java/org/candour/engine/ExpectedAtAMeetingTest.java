package org.candour.engine;

import static org.candour.engine.Dates.at;
import static org.candour.engine.Dates.day;
import static org.candour.engine.Sessions.called;
import static org.candour.engine.Sessions.listed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.candour.criteria.Value;
import org.candour.engine.meetings.AttendanceFigures;
import org.candour.engine.meetings.Invitees;
import org.candour.engine.meetings.Invitees.Invitee;
import org.candour.journal.Happening;
import org.candour.journal.Happening.MeetingAnswered;
import org.candour.journal.Happening.MeetingLinked;
import org.candour.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Invitees say whether they will attend a meeting")
class ExpectedAtAMeetingTest {
  private final Sessions ahead =
      Sessions.of("panel")
          .by(People.MANAGER)
          .records(called("m1", "Wed 11 Mar 2026 14:00"))
          .by(People.MANAGER)
          .records(listed("baby"));

  private static Happening says(PersonId person, boolean comes, PersonId... deputy) {
    return new MeetingAnswered("m1", person, comes, List.of(deputy).stream().findFirst());
  }

  private static List<Invitee> expected(Sessions sessions) {
    return new Invitees(sessions.bodyFile(), sessions.stands()).all();
  }

  private static List<PersonId> silent(Sessions sessions) {
    return expected(sessions).stream()
        .filter(its -> its.said().isEmpty())
        .map(Invitee::person)
        .toList();
  }

  @Test
  void those_whose_seat_only_some_cases_have_once_such_a_case_is_on_the_agenda() {
    assertEquals(List.of(People.DIRECTOR, People.INSPECTOR, People.NURSE), silent(ahead));
    Sessions school = ahead.by(People.MANAGER).records(listed("school"));
    assertTrue(silent(school).contains(People.HEAD));
  }

  @Test
  void and_may_send_a_deputy_whom_the_policy_allows() {
    Sessions sent =
        ahead.by(People.INSPECTOR).records(says(People.INSPECTOR, false, People.SERGEANT));
    assertEquals(List.of(People.DIRECTOR, People.NURSE), silent(sent));
    assertTrue(
        new Invitees(sent.bodyFile(), sent.stands()).people().contains(People.SERGEANT),
        "the deputy has it in their calendar");
    assertEquals(
        List.of("That person may not take their seat as a deputy."),
        Story.says(ahead.by(People.NURSE).isRefused(says(People.NURSE, false, People.SERGEANT))));
  }

  @Test
  void for_themselves_and_the_business_unit_for_others() {
    assertEquals(
        List.of("People say themselves whether they come."),
        Story.says(ahead.by(People.NURSE).isRefused(says(People.INSPECTOR, false))));
    assertEquals(
        List.of(People.DIRECTOR, People.NURSE),
        silent(ahead.by(People.MANAGER).records(says(People.INSPECTOR, false))));
    assertEquals(
        List.of("That person is not invited to this meeting."),
        Story.says(ahead.by(People.CLERK).isRefused(says(People.CLERK, true))));
  }

  @Test
  void again_once_it_is_moved_and_until_it_is_over() {
    Sessions said = ahead.by(People.NURSE).records(says(People.NURSE, true));
    Sessions moved =
        said.by(People.MANAGER)
            .records(new Happening.MeetingMoved("m1", at("Thu 12 Mar 2026 14:00")));
    assertEquals(3, silent(moved).size());
    Sessions over = moved.on("Fri 13 Mar 2026 9:00");
    assertEquals(
        List.of("This meeting is over."),
        Story.says(over.by(People.NURSE).isRefused(says(People.NURSE, false))));
    assertEquals(2, silent(over.by(People.MANAGER).records(says(People.NURSE, false))).size());
  }

  @Test
  void and_joins_it_online_at_an_address_that_is_one() {
    for (String link : List.of("http://example.org/1", "javascript:alert(1)", "https://", "a b")) {
      assertEquals(1, ahead.by(People.MANAGER).isRefused(link(new Value.Text(link))).size(), link);
    }
    ahead.by(People.MANAGER).records(link(new Value.Text("https://video.example.org/j/1?p=2")));
    ahead.by(People.MANAGER).records(link(new Value.NotKnown()));
  }

  private static Happening link(Value link) {
    return new MeetingLinked("m1", Map.of(MeetingLinked.LINK, link));
  }

  @Test
  void so_that_apologies_count_as_such_and_a_meeting_that_was_called_off_against_nobody() {
    Sessions held =
        ahead
            .by(People.INSPECTOR)
            .records(says(People.INSPECTOR, false, People.SERGEANT))
            .on("Wed 11 Mar 2026 14:00")
            .with(People.DIRECTOR)
            .by(People.MANAGER)
            .records(Sessions.arrives(People.SERGEANT, org.candour.body.AttendanceClass.DEPUTY))
            .by(People.MANAGER)
            .records(called("m2", "Thu 12 Mar 2026 14:00"))
            .by(People.MANAGER)
            .records(
                new Happening.MeetingCalledOff(
                    "m2", Map.of("reason", new Value.Text("Nobody can come."))))
            .on("Mon 16 Mar 2026 9:00");
    assertEquals(
        List.of(
            member(People.DIRECTOR, "the seat of council", 1, 0, 0),
            member(People.INSPECTOR, "the seat of police", 0, 1, 1),
            member(People.NURSE, "the seat of icb", 0, 0, 0)),
        new AttendanceFigures(held.bodyFile(), held.now().instant())
            .since(day("Sun 1 Mar 2026")).stream()
                .map(
                    its ->
                        member(
                            its.person(),
                            its.seats().get(0),
                            its.came(),
                            its.apologies(),
                            its.deputies()))
                .toList());
  }

  private static List<Object> member(
      PersonId person, String seat, int came, int apologies, int deputies) {
    return List.of(person, seat, came, apologies, deputies);
  }
}
