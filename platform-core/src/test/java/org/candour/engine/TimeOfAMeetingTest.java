package org.candour.engine;

import static org.candour.body.AttendanceClass.MEMBER;
import static org.candour.engine.Dates.at;
import static org.candour.engine.Sessions.arrives;
import static org.candour.engine.Sessions.called;
import static org.candour.engine.Sessions.listed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.body.Programme;
import org.candour.criteria.Value;
import org.candour.engine.meetings.DutyHistory;
import org.candour.journal.Happening;
import org.candour.rule.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A meeting can decide once it begins, and can be rescheduled or cancelled until then")
class TimeOfAMeetingTest {
  private static final Happening CONCLUDED = new Happening.ItemConcluded("m1", "baby", "review");
  private final Sessions ahead =
      Sessions.of("panel")
          .by(People.MANAGER)
          .records(called("m1", "Wed 11 Mar 2026 14:00"))
          .by(People.MANAGER)
          .records(listed("baby"));

  private static Happening moved(String starts) {
    return new Happening.MeetingMoved("m1", at(starts));
  }

  private static Happening off(String reason) {
    return new Happening.MeetingCalledOff("m1", Map.of("reason", new Value.Text(reason)));
  }

  private static List<LocalDate> meetings(Sessions sessions, String today) {
    return DutyHistory.in("panel", sessions.bodyFile().journal(), at(today).day())
        .meetings()
        .getOrDefault("panel", List.of())
        .stream()
        .map(Programme.Held::day)
        .toList();
  }

  @Nested
  class Nothing_is_decided {
    @Test
    void a_minute_before_it_begins() {
      Sessions early = ahead.on("Wed 11 Mar 2026 13:59").with(People.DIRECTOR);
      List<Reason> refused = early.by(People.MANAGER).isRefused(CONCLUDED);

      assertEquals(
          List.of(
              "This meeting is set for 11 March 2026 at 2pm, so it cannot have settled anything"
                  + " before."),
          Story.says(refused));
      assertTrue(refused.get(0).remedy().orElse("").contains("move the meeting"));
      assertTrue(
          early
              .on("Wed 11 Mar 2026 14:00")
              .by(People.MANAGER)
              .records(CONCLUDED)
              .last()
              .effective());
    }

    @Test
    void at_a_time_that_a_report_names_before_it_began() {
      Sessions later = ahead.on("Wed 11 Mar 2026 16:00");

      assertEquals(
          1,
          later
              .by(People.MANAGER)
              .isRefusedToReport(at("Wed 11 Mar 2026 13:00"), CONCLUDED)
              .size());
      assertTrue(
          later
              .by(People.MANAGER)
              .reports(at("Wed 11 Mar 2026 15:00"), CONCLUDED)
              .last()
              .effective());
    }

    @Test
    void by_people_who_are_said_to_have_come_days_ahead() {
      assertEquals(
          List.of("This meeting is on 11 March 2026, so nobody can have come to it yet."),
          Story.says(ahead.by(People.MANAGER).isRefused(arrives(People.NURSE, MEMBER))));
    }
  }

  @Nested
  class Moved {
    private final Sessions later = ahead.by(People.NURSE).records(moved("Thu 12 Mar 2026 10:00"));

    @Test
    void it_is_at_the_time_set_last() {
      assertEquals(at("Thu 12 Mar 2026 10:00"), later.stands().startsAt());
      assertEquals(
          at("Fri 13 Mar 2026 10:00"),
          later.by(People.MANAGER).records(moved("Fri 13 Mar 2026 10:00")).stands().startsAt());
    }

    @Test
    void it_counts_by_the_day_to_which_it_was_moved() {
      assertEquals(List.of(LocalDate.of(2026, 3, 12)), meetings(later, "Tue 10 Mar 2026 9:00"));
      assertEquals(List.of(), meetings(later, "Fri 13 Mar 2026 9:00"));
    }

    @Test
    void it_may_be_until_people_came_and_it_began() {
      Sessions there = ahead.on("Wed 11 Mar 2026 13:50").with(People.NURSE);

      assertEquals(
          List.of("People are recorded as having come, so it is not on another day."),
          Story.says(there.by(People.MANAGER).isRefused(moved("Thu 12 Mar 2026 10:00"))));
      assertEquals(
          at("Wed 11 Mar 2026 13:45"),
          there.by(People.MANAGER).records(moved("Wed 11 Mar 2026 13:45")).stands().startsAt());
      assertEquals(
          List.of(
              "This meeting has begun and people are recorded as having come, so it can no longer"
                  + " be moved."),
          Story.says(
              there
                  .on("Wed 11 Mar 2026 14:00")
                  .by(People.MANAGER)
                  .isRefused(moved("Thu 12 Mar 2026 10:00"))));
      assertTrue(
          ahead
              .on("Thu 12 Mar 2026 9:00")
              .by(People.MANAGER)
              .records(moved("Fri 13 Mar 2026 10:00"))
              .last()
              .effective());
    }

    @Test
    void it_is_not_once_something_was_decided() {
      Sessions decided = ahead.on("Wed 11 Mar 2026 14:00").by(People.MANAGER).records(CONCLUDED);

      assertEquals(
          List.of("Something was decided at this meeting, so it can no longer be moved."),
          Story.says(decided.by(People.MANAGER).isRefused(moved("Thu 12 Mar 2026 10:00"))));
      assertEquals(
          List.of("Something was decided at this meeting, so it can no longer be called off."),
          Story.says(decided.by(People.MANAGER).isRefused(off("Nobody can come."))));
    }

    @Test
    void it_is_by_those_who_keep_its_meetings_and_to_another_time() {
      assertEquals(1, ahead.by(People.OFFICER).isRefused(moved("Thu 12 Mar 2026 10:00")).size());
      assertEquals(
          List.of("The meeting is set for that time already."),
          Story.says(ahead.by(People.MANAGER).isRefused(moved("Wed 11 Mar 2026 14:00"))));
      assertEquals(1, ahead.by(People.MANAGER).isRefused(moved("Mon 6 Mar 1950 14:00")).size());
    }
  }

  @Nested
  class Called_off {
    private final Sessions not = ahead.by(People.MANAGER).records(off("Nobody can come."));

    @Test
    void it_stays_readable_and_takes_nothing_more() {
      assertTrue(not.stands().calledOff());
      assertFalse(ahead.stands().calledOff());
      for (Happening more :
          List.of(listed("school"), moved("Thu 12 Mar 2026 10:00"), off("Again."), CONCLUDED)) {
        assertEquals(
            List.of("This meeting was called off."),
            Story.says(not.on("Wed 11 Mar 2026 14:00").by(People.MANAGER).isRefused(more)));
      }
    }

    @Test
    void it_counts_as_neither_set_nor_held() {
      Sessions came = ahead.on("Wed 11 Mar 2026 13:50").with(People.NURSE);

      assertEquals(List.of(), meetings(not, "Tue 10 Mar 2026 9:00"));
      assertEquals(
          List.of(),
          meetings(
              came.by(People.MANAGER).records(off("The room is flooded.")),
              "Thu 12 Mar 2026 9:00"));
    }

    @Test
    void it_is_for_a_reason() {
      List<Reason> refused = ahead.by(People.MANAGER).isRefused(off(" "));

      assertEquals(List.of("Say why the meeting is not held."), Story.says(refused));
      assertEquals(Optional.of("reason"), refused.get(0).field());
    }
  }
}
