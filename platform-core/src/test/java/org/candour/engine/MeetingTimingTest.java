package org.candour.engine;

import static org.candour.domain.body.AttendanceClass.MEMBER;
import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.MeetingScenario.arrives;
import static org.candour.engine.MeetingScenario.listed;
import static org.candour.engine.TestDates.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.MeetingProgramme;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.meetings.DutyHistory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A meeting can decide once it begins, and can be rescheduled or cancelled until then")
class MeetingTimingTest {
  private static final JournalEvent CONCLUDED =
      new AgendaEvent.ItemConcluded("m1", "baby", "review");
  private final MeetingScenario ahead = MeetingScenario.booked("panel");

  private static JournalEvent moved(String starts) {
    return new MeetingEvent.MeetingRescheduled("m1", at(starts));
  }

  private static JournalEvent cancelled(String reason) {
    return new MeetingEvent.MeetingCancelled("m1", Map.of("reason", new Value.Text(reason)));
  }

  private static List<LocalDate> meetings(MeetingScenario sessions, String today) {
    return DutyHistory.in("panel", sessions.bodyFile().journal(), at(today).day())
        .meetings()
        .getOrDefault("panel", List.of())
        .stream()
        .map(MeetingProgramme.Held::day)
        .toList();
  }

  @Nested
  class Nothing_is_decided {
    @Test
    void a_minute_before_it_begins() {
      MeetingScenario early = ahead.on("Wed 11 Mar 2026 13:59").with(PeopleFixtures.DIRECTOR);
      List<Reason> refused = early.by(PeopleFixtures.MANAGER).isRefused(CONCLUDED);

      assertMessages(
          refused,
          "This meeting is booked for 11 March 2026 at 2pm, so you cannot record a"
              + " decision before then.");
      assertTrue(refused.get(0).remedy().orElse("").contains("change the start time"));
      assertTrue(
          early
              .on("Wed 11 Mar 2026 14:00")
              .by(PeopleFixtures.MANAGER)
              .records(CONCLUDED)
              .last()
              .effective());
    }

    @Test
    void at_a_time_that_a_report_names_before_it_began() {
      MeetingScenario later = ahead.on("Wed 11 Mar 2026 16:00");

      assertEquals(
          1,
          later
              .by(PeopleFixtures.MANAGER)
              .isRefusedToReport(at("Wed 11 Mar 2026 13:00"), CONCLUDED)
              .size());
      assertTrue(
          later
              .by(PeopleFixtures.MANAGER)
              .reports(at("Wed 11 Mar 2026 15:00"), CONCLUDED)
              .last()
              .effective());
    }

    @Test
    void by_people_recorded_as_arriving_days_early() {
      assertMessages(
          ahead.by(PeopleFixtures.MANAGER).isRefused(arrives(PeopleFixtures.NURSE, MEMBER)),
          "This meeting is on 11 March 2026, so you cannot record attendance yet.");
    }
  }

  @Nested
  class Moved {
    private final MeetingScenario later =
        ahead.by(PeopleFixtures.MANAGER).records(moved("Thu 12 Mar 2026 10:00"));

    @Test
    void it_is_at_the_time_set_last() {
      assertEquals(at("Thu 12 Mar 2026 10:00"), later.status().startsAt());
      assertEquals(
          at("Fri 13 Mar 2026 10:00"),
          later
              .by(PeopleFixtures.MANAGER)
              .records(moved("Fri 13 Mar 2026 10:00"))
              .status()
              .startsAt());
    }

    @Test
    void it_counts_by_the_day_to_which_it_was_moved() {
      assertEquals(List.of(LocalDate.of(2026, 3, 12)), meetings(later, "Tue 10 Mar 2026 9:00"));
      assertEquals(List.of(), meetings(later, "Fri 13 Mar 2026 9:00"));
    }

    @Test
    void is_allowed_until_people_have_arrived_and_it_has_begun() {
      MeetingScenario meetingScenario =
          ahead.on("Wed 11 Mar 2026 13:50").with(PeopleFixtures.NURSE);

      assertMessages(
          meetingScenario.by(PeopleFixtures.MANAGER).isRefused(moved("Thu 12 Mar 2026 10:00")),
          "You cannot change the date because attendance has been recorded.");
      assertEquals(
          at("Wed 11 Mar 2026 13:45"),
          meetingScenario
              .by(PeopleFixtures.MANAGER)
              .records(moved("Wed 11 Mar 2026 13:45"))
              .status()
              .startsAt());
      assertMessages(
          meetingScenario
              .on("Wed 11 Mar 2026 14:00")
              .by(PeopleFixtures.MANAGER)
              .isRefused(moved("Thu 12 Mar 2026 10:00")),
          "This meeting has started and attendance has been recorded, so it cannot be" + " moved.");
      assertTrue(
          ahead
              .on("Thu 12 Mar 2026 9:00")
              .by(PeopleFixtures.MANAGER)
              .records(moved("Fri 13 Mar 2026 10:00"))
              .last()
              .effective());
    }

    @Test
    void is_refused_once_something_was_decided() {
      MeetingScenario decided =
          ahead.on("Wed 11 Mar 2026 14:00").by(PeopleFixtures.MANAGER).records(CONCLUDED);

      assertMessages(
          decided.by(PeopleFixtures.MANAGER).isRefused(moved("Thu 12 Mar 2026 10:00")),
          "A decision was recorded at this meeting, so it cannot be moved.");
      assertMessages(
          decided.by(PeopleFixtures.MANAGER).isRefused(cancelled("Nobody can come.")),
          "A decision was recorded at this meeting, so it cannot be cancelled.");
    }

    @Test
    void needs_a_meeting_recorder_and_a_different_time() {
      assertEquals(
          1, ahead.by(PeopleFixtures.OFFICER).isRefused(moved("Thu 12 Mar 2026 10:00")).size());
      assertMessages(
          ahead.by(PeopleFixtures.MANAGER).isRefused(moved("Wed 11 Mar 2026 14:00")),
          "The meeting is already booked for that time.");
      assertEquals(
          1, ahead.by(PeopleFixtures.MANAGER).isRefused(moved("Mon 6 Mar 1950 14:00")).size());
    }
  }

  @Nested
  class Called_off {
    private final MeetingScenario not =
        ahead.by(PeopleFixtures.MANAGER).records(cancelled("Nobody can come."));

    @Test
    void it_stays_readable_and_accepts_no_more_entries() {
      assertTrue(not.status().cancelled());
      assertFalse(ahead.status().cancelled());
      for (JournalEvent more :
          List.of(
              listed("school"), moved("Thu 12 Mar 2026 10:00"), cancelled("Again."), CONCLUDED)) {
        assertMessages(
            not.on("Wed 11 Mar 2026 14:00").by(PeopleFixtures.MANAGER).isRefused(more),
            "This meeting was cancelled.");
      }
    }

    @Test
    void it_counts_as_neither_scheduled_nor_held() {
      MeetingScenario came = ahead.on("Wed 11 Mar 2026 13:50").with(PeopleFixtures.NURSE);

      assertEquals(List.of(), meetings(not, "Tue 10 Mar 2026 9:00"));
      assertEquals(
          List.of(),
          meetings(
              came.by(PeopleFixtures.MANAGER).records(cancelled("The room is flooded.")),
              "Thu 12 Mar 2026 9:00"));
    }

    @Test
    void it_needs_a_reason() {
      List<Reason> refused = ahead.by(PeopleFixtures.MANAGER).isRefused(cancelled(" "));

      assertMessages(refused, "Enter a reason for cancelling the meeting.");
      assertEquals(Optional.of("reason"), refused.get(0).field());
    }
  }
}
