package org.candour.persistence;

import static org.candour.persistence.SaidOfAMeetingLaterTest.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.body.Mode;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.meetings.MeetingView;
import org.candour.casework.request.Lists;
import org.candour.journal.Basis;
import org.candour.persistence.SaidOfAMeetingLaterTest.Decided;
import org.candour.persistence.SaidOfAMeetingLaterTest.Panel;
import org.candour.rule.Reason;
import org.candour.time.At;
import org.candour.time.On;
import org.candour.time.When;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A meeting that is moved")
class MovedMeetingTest {
  private static final At SET = at("2026-01-19T10:00:00Z");
  private static final At LATER = at("2026-01-21T13:30:00Z");
  private static final At TOO_LATE = at("2026-03-20T10:00:00Z");

  private static At at(String instant) {
    return new At(Instant.parse(instant));
  }

  /** A case before the panel and the meeting scheduled to decide it. */
  private record Planned(Panel panel, String reference, String meeting) {
    static Planned on(TestStore db) {
      Panel panel = Panel.appointed(db);
      String reference = Decided.referred(panel);
      return new Planned(panel, reference, called(panel, reference, SET));
    }

    private static String called(Panel panel, String reference, When starts) {
      return done(call(panel, reference, starts)).standing().meeting();
    }

    Outcome<MeetingView> says(String person, Terms terms, Command.OnMeeting command) {
      return panel.casework().meetings().on(panel.who(person), "panel", meeting, command, terms);
    }

    Optional<When> plannedFor() {
      return panel
          .casework()
          .cases()
          .view(panel.who("manager"), reference)
          .orElseThrow()
          .assessment()
          .review("review-1")
          .flatMap(review -> review.step("what-next"))
          .orElseThrow()
          .planned();
    }

    List<When> listed() {
      return meetings(panel).stream().map(Lists.MeetingRow::startsAt).toList();
    }
  }

  private static List<Lists.MeetingRow> meetings(Panel panel) {
    return panel.casework().lists().meetings(panel.who("manager"));
  }

  private static Outcome<MeetingView> call(Panel panel, String reference, When starts) {
    return panel
        .casework()
        .meetings()
        .call(
            panel.who("manager"),
            new Command.CallMeeting("panel", starts, Mode.IN_ROOM),
            new Command.ListItem(reference, "review-1", "what-next"),
            Terms.now());
  }

  private static Terms because(String why) {
    return new Terms(
        Basis.ACT, Optional.empty(), Optional.of(why), Optional.empty(), Optional.empty());
  }

  @Test
  void takes_the_day_of_its_cases_along(TestStore db) {
    Planned planned = Planned.on(db);
    assertEquals(Optional.of(SET), planned.plannedFor());

    MeetingView moved =
        done(planned.says("inspector", Terms.now(), new Command.MoveMeeting(LATER)));

    assertEquals(LATER, moved.standing().startsAt());
    assertEquals(Optional.of(LATER), planned.plannedFor());
    assertEquals(List.of(LATER), planned.listed());
  }

  @Test
  void to_a_day_without_an_hour_is_not_listed_for_midnight(TestStore db) {
    Planned planned = Planned.on(db);
    On day = new On(LATER.day());

    done(planned.says("inspector", Terms.now(), new Command.MoveMeeting(day)));

    assertEquals(List.of(day), planned.listed());
  }

  @Test
  void past_a_limit_of_a_case_is_asked_about_first(TestStore db) {
    Planned planned = Planned.on(db);
    Outcome<MeetingView> asked =
        planned.says("manager", Terms.now(), new Command.MoveMeeting(TOO_LATE));

    List<Reason> reasons = ((Outcome.Refused<MeetingView>) asked).reasons();
    assertTrue(
        reasons.get(0).says().startsWith("Case " + planned.reference() + ": "), reasons::toString);
    assertEquals(Optional.of(SET), planned.plannedFor());
    assertEquals(List.of(SET), planned.listed());

    done(
        planned.says(
            "manager", because("Nobody can come before."), new Command.MoveMeeting(TOO_LATE)));
    assertEquals(Optional.of(TOO_LATE), planned.plannedFor());
  }

  @Test
  void that_is_refused_for_a_case_is_not_called_either(TestStore db) {
    Panel panel = Panel.appointed(db);
    String reference = Decided.referred(panel);

    assertInstanceOf(Outcome.Refused.class, call(panel, reference, TOO_LATE));
    assertEquals(List.of(), meetings(panel));
  }

  @Test
  void to_a_day_on_which_nobody_works_is_told_so_before(TestStore db) {
    Planned planned = Planned.on(db);
    Panel panel = planned.panel();
    LocalDate saturday = LocalDate.of(2026, 1, 24);

    assertEquals(
        List.of("24 January 2026 is not a working day: Saturday."),
        panel
            .casework()
            .meetings()
            .proposed(panel.who("manager"), "panel", planned.meeting(), saturday));
    assertEquals(
        Map.of(saturday, List.of("24 January 2026 is not a working day: Saturday.")),
        panel
            .casework()
            .meetings()
            .proposed(
                panel.who("manager"),
                new Command.ListItem(planned.reference(), "review-1", "what-next"),
                Set.of(saturday, LATER.day())));
  }
}
