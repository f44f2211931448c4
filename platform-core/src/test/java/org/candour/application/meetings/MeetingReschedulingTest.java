package org.candour.application.meetings;

import static org.candour.application.PanelFixture.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.domain.criteria.Value;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.OnDate;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A meeting that is moved or called off")
class MeetingReschedulingTest {
  private static final AtInstant SET = at("2026-01-19T10:00:00Z");
  private static final AtInstant LATER = at("2026-01-21T13:30:00Z");
  private static final AtInstant TOO_LATE = at("2026-03-20T10:00:00Z");

  private static AtInstant at(String instant) {
    return new AtInstant(Instant.parse(instant));
  }

  /** A case before the panel and the meeting scheduled to decide it. */
  private record Planned(PanelFixture panel, String reference, String meeting) {
    static Planned on(TestStore db) {
      PanelFixture panel = PanelFixture.appointed(db);
      String reference = DecidedCase.referred(panel);
      return new Planned(panel, reference, called(panel, reference, SET));
    }

    private static String called(PanelFixture panel, String reference, EventTime starts) {
      return done(panel.book(starts, reference)).status().meeting();
    }

    Outcome<MeetingView> execute(String person, CommandOptions options, MeetingCommand command) {
      return panel
          .casework()
          .meetings()
          .execute(panel.user(person), "panel", meeting, command, options);
    }

    Optional<EventTime> plannedFor() {
      return panel
          .view("manager", reference)
          .assessment()
          .review("review-1")
          .flatMap(review -> review.step("what-next"))
          .orElseThrow()
          .planned();
    }

    List<EventTime> listed() {
      return meetings(panel).stream().map(ListRows.MeetingRow::startsAt).toList();
    }
  }

  private static List<ListRows.MeetingRow> meetings(PanelFixture panel) {
    return panel.casework().lists().meetings(panel.user("manager"));
  }

  @Test
  void moves_the_planned_date_of_its_cases_with_or_without_an_hour(TestStore db) {
    Planned planned = Planned.on(db);
    assertEquals(Optional.of(SET), planned.plannedFor());

    MeetingView moved =
        done(
            planned.execute(
                "manager", CommandOptions.now(), new ScheduleCommand.RescheduleMeeting(LATER)));

    assertEquals(LATER, moved.status().startsAt());
    assertEquals(Optional.of(LATER), planned.plannedFor());
    assertEquals(List.of(LATER), planned.listed());

    OnDate day = new OnDate(LATER.day());

    done(
        planned.execute(
            "manager", CommandOptions.now(), new ScheduleCommand.RescheduleMeeting(day)));

    assertEquals(List.of(day), planned.listed());
  }

  @Test
  void past_a_limit_of_a_case_is_asked_about_first(TestStore db) {
    Planned planned = Planned.on(db);
    Outcome<MeetingView> asked =
        planned.execute(
            "manager", CommandOptions.now(), new ScheduleCommand.RescheduleMeeting(TOO_LATE));

    List<Reason> reasons = ((Outcome.Refused<MeetingView>) asked).reasons();
    assertTrue(
        reasons.get(0).message().startsWith("Case " + planned.reference() + ": "),
        reasons::toString);
    assertEquals(Optional.of(SET), planned.plannedFor());
    assertEquals(List.of(SET), planned.listed());

    done(
        planned.execute(
            "manager",
            Commands.because("Nobody can come before."),
            new ScheduleCommand.RescheduleMeeting(TOO_LATE)));
    assertEquals(Optional.of(TOO_LATE), planned.plannedFor());
  }

  @Test
  void that_is_refused_for_a_case_is_not_called_either(TestStore db) {
    PanelFixture panel = PanelFixture.appointed(db);
    String reference = DecidedCase.referred(panel);

    assertInstanceOf(Outcome.Refused.class, panel.book(TOO_LATE, reference));
    assertEquals(List.of(), meetings(panel));
  }

  @Test
  void to_a_non_working_or_past_day_warns_first(TestStore db) {
    Planned planned = Planned.on(db);
    PanelFixture panel = planned.panel();
    LocalDate saturday = LocalDate.of(2026, 1, 24);
    MeetingService meetings = panel.casework().meetings();
    TenantUser manager = panel.user("manager");
    List<String> closed = List.of("24 January 2026 is not a working day: Saturday.");
    var item = Commands.listItem(planned.reference());

    assertEquals(closed, meetings.dateWarnings(manager, "panel", planned.meeting(), saturday));
    assertEquals(
        Map.of(saturday, closed),
        meetings.dateWarnings(manager, item, Set.of(saturday, LATER.day())));
    assertEquals(
        List.of("20 January 2025 has passed. No invitations are sent for a past meeting."),
        meetings.dateWarnings(manager, LocalDate.of(2025, 1, 20)));
  }

  @Test
  void once_called_off_unschedules_its_cases_and_is_unlisted_but_stays_readable(TestStore db) {
    Planned planned = Planned.on(db);
    PanelFixture panel = planned.panel();
    assertEquals(1, panel.view("manager", planned.reference()).meetings().size());

    panel.execute(planned.meeting(), new ScheduleCommand.CancelMeeting("Nobody can come."));

    assertEquals(Optional.empty(), planned.plannedFor());
    assertEquals(List.of(), panel.view("manager", planned.reference()).meetings());
    assertEquals(List.of(), planned.listed());
    MeetingView off = panel.meeting("manager", planned.meeting());
    assertTrue(off.status().cancelled());
    assertFalse(off.permissions().canChange());
  }

  @Test
  void loses_a_case_that_an_earlier_meeting_decides(TestStore db) {
    PanelFixture panel = PanelFixture.appointed(db);
    String reference = DecidedCase.referred(panel);
    String earlier = Planned.called(panel, reference, at("2026-01-19T09:00:00Z"));
    String later = Planned.called(panel, reference, LATER);

    DecidedCase decided = DecidedCase.on(panel, reference);

    assertEquals(0, decided.at().meeting("manager", later).status().items().size());
    assertEquals(
        List.of(0),
        decided.at().casework().lists().meetings(panel.user("manager")).stream()
            .filter(row -> row.meeting().equals(later))
            .map(row -> row.items())
            .toList());
    assertEquals(1, decided.at().meeting("manager", earlier).status().items().size());
    assertEquals(
        Set.of(earlier, decided.meeting()),
        Set.copyOf(decided.now().meetings().stream().map(link -> link.meeting()).toList()));
  }

  @Test
  void once_called_off_keeps_the_date_of_another_scheduled_meeting(TestStore db) {
    Planned planned = Planned.on(db);
    done(planned.panel().book(LATER, planned.reference()));

    planned.panel().execute(planned.meeting(), new ScheduleCommand.CancelMeeting("Snow."));

    assertEquals(Optional.of(LATER), planned.plannedFor());
  }

  @Test
  void is_refused_to_a_member_who_is_not_the_chair(TestStore db) {
    Planned planned = Planned.on(db);
    // The director chairs unless the child died.
    planned
        .panel()
        .onCase(
            "manager",
            planned.reference(),
            new ReviewCommand.RecordFacts(Map.of("died", new Value.YesNo(false))));
    for (MeetingCommand command :
        List.of(
            new ScheduleCommand.RescheduleMeeting(LATER),
            new ScheduleCommand.CancelMeeting("I cannot make this one."))) {
      assertEquals(
          List.of("Only the business unit or the chair can move or cancel a meeting."),
          PanelFixture.refusals(planned.execute("nurse", CommandOptions.now(), command)));
    }
    assertFalse(planned.panel().meeting("nurse", planned.meeting()).permissions().canChange());
    assertTrue(planned.panel().meeting("director", planned.meeting()).permissions().canChange());
    assertFalse(planned.panel().meeting("nurse", planned.meeting()).canSetDetails());
    assertTrue(planned.panel().meeting("director", planned.meeting()).canSetDetails());
  }

  @Test
  void can_lose_one_case_which_keeps_its_other_meeting(TestStore db) {
    Planned planned = Planned.on(db);
    PanelFixture panel = planned.panel();
    String later = Planned.called(panel, planned.reference(), LATER);
    MeetingCommand remove =
        new AgendaCommand.RemoveItem(
            panel.meeting("manager", planned.meeting()).status().items().get(0).item());
    assertEquals(
        List.of("Only the business unit or the chair can take a case off the agenda."),
        PanelFixture.refusals(planned.execute("nurse", CommandOptions.now(), remove)));

    assertEquals(
        List.of(), done(planned.execute("manager", CommandOptions.now(), remove)).status().items());

    assertEquals(Optional.of(LATER), planned.plannedFor());
    assertEquals(
        List.of(later),
        panel.view("manager", planned.reference()).meetings().stream()
            .map(link -> link.meeting())
            .toList());
    assertEquals(List.of(0, 1), meetings(panel).stream().map(row -> row.items()).toList());
    assertInstanceOf(
        Outcome.Refused.class, planned.execute("manager", CommandOptions.now(), remove));
    assertEquals(
        1,
        panel
            .execute(planned.meeting(), Commands.listItem(planned.reference()))
            .status()
            .items()
            .size());
  }

  @Test
  void keeps_a_case_that_it_has_decided(TestStore db) {
    DecidedCase decided = DecidedCase.on(db);
    Planned held = new Planned(decided.at(), decided.reference(), decided.meeting());
    String item = decided.at().meeting("manager", decided.meeting()).status().items().get(0).item();
    for (MeetingCommand command :
        List.of(new AgendaCommand.RemoveItem(item), new AgendaCommand.DeferItem(item))) {
      assertEquals(
          List.of("This item already has an outcome, so it stays in the record of this meeting."),
          PanelFixture.refusals(held.execute("manager", CommandOptions.now(), command)));
    }
  }
}
