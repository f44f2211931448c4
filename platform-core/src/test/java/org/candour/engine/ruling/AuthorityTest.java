package org.candour.engine.ruling;

import static org.candour.engine.Dates.at;
import static org.candour.engine.Dates.day;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.engine.Dates;
import org.candour.engine.Engine;
import org.candour.engine.Northshire;
import org.candour.engine.Pathway;
import org.candour.engine.People;
import org.candour.engine.Sessions;
import org.candour.engine.StandingDutyDoneTest;
import org.candour.engine.Story;
import org.candour.engine.access.VisibilityTest;
import org.candour.engine.meetings.BodyFile;
import org.candour.framework.Framework;
import org.candour.framework.History;
import org.candour.journal.Happening;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;
import org.candour.time.On;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("The current framework determines the business unit and the scrutineer")
class AuthorityTest {
  private static final On BEFORE = new On(day("Fri 27 Feb 2026"));

  /** The Director was the business unit until March, and the Business Manager has been since. */
  private static final History HANDED_OVER =
      new History(
          List.of(
              Northshire.runBy("director", 1, "Thu 1 Jan 2026"),
              Northshire.runBy("manager", 2, "Mon 2 Mar 2026")));

  private static Sessions of(History frameworks, String body) {
    BodyFile bodyFile =
        new BodyFile(body, List.of(), frameworks, Dates.CALENDAR, People.APPOINTMENTS, Map.of());
    return new Sessions(bodyFile, at("Mon 9 Mar 2026 9:00"));
  }

  private static boolean forOthers(List<Reason> refused) {
    return refused.stream().anyMatch(r -> r.kind() == Reason.Kind.AUTHORITY);
  }

  @Nested
  class In_the_journal_of_a_body {
    private final Happening called = Sessions.called("m1", "Fri 27 Feb 2026 10:00");

    @Test
    void whoever_ran_it_before_calls_no_meeting_by_saying_an_earlier_day() {
      Sessions board = of(HANDED_OVER, "executive");
      assertTrue(forOthers(board.by(People.DIRECTOR).isRefused(called)));
      assertTrue(forOthers(board.by(People.DIRECTOR).isRefusedToReport(BEFORE, called)));
    }

    @Test
    void whoever_runs_it_now_reports_what_happened_before() {
      Sessions board = of(HANDED_OVER, "executive");
      assertEquals(1, board.by(People.MANAGER).reports(BEFORE, called).bodyFile().journal().size());
    }

    @Test
    void whoever_had_a_seat_before_keeps_no_meetings_by_saying_an_earlier_day() {
      Framework since =
          Northshire.executiveOf(Northshire.runBy("manager", 2, "Mon 2 Mar 2026"), "icb");
      Sessions board =
          of(
              new History(List.of(Northshire.runBy("manager", 1, "Thu 1 Jan 2026"), since)),
              "executive");
      assertTrue(forOthers(board.by(People.CHIEF).isRefusedToReport(BEFORE, called)));
      assertEquals(1, board.by(People.NURSE).reports(BEFORE, called).bodyFile().journal().size());
    }

    @Test
    void only_whoever_runs_it_now_takes_back_a_duty_that_another_recorded() {
      Framework before = keeping(Northshire.runBy("director", 1, "Thu 1 Jan 2026"));
      Framework since = keeping(Northshire.runBy("manager", 2, "Mon 2 Mar 2026"));
      Sessions done =
          of(new History(List.of(before, since)), BodyFile.NO_BODY)
              .by(People.SCRUTINEER)
              .reports(BEFORE, new Happening.DutyDone("audit", Map.of()));
      Happening back = Story.withdraws(1);
      assertTrue(forOthers(done.by(People.DIRECTOR).isRefusedToReport(BEFORE, back)));
      assertEquals(2, done.by(People.MANAGER).reports(BEFORE, back).bodyFile().journal().size());
    }

    private static Framework keeping(Framework its) {
      return Northshire.keeping(its, StandingDutyDoneTest.duty("audit", "Audit", Optional.empty()));
    }
  }

  @Nested
  class In_a_review_that_began_before {
    @Test
    void two_blind_steps_are_seen_by_whoever_runs_it_now() {
      History frameworks =
          new History(
              List.of(
                  VisibilityTest.runBy("inspector", 1, "Thu 1 Jan 2026"),
                  VisibilityTest.runBy("director", 2, "Mon 2 Mar 2026")));
      Story begun =
          Story.referred(Story.of(frameworks, "Fri 27 Feb 2026 16:00"), false)
              .on("Mon 9 Mar 2026 9:00");
      assertEquals(List.of("council-view", "police-view"), steps(begun, People.DIRECTOR));
      assertEquals(List.of("police-view"), steps(begun, People.INSPECTOR));
    }

    private static List<String> steps(Story story, PersonId person) {
      return VisibilityTest.steps(Engine.seen(story.caseFile(), story.stands(), person));
    }

    @Test
    void whoever_scrutinises_it_now_speaks_for_no_agency() {
      Framework since =
          Northshire.tagged(
              Northshire.version(2, day("Tue 3 Mar 2026"), Pathway.rapidReview(10)),
              Map.of("commissioner", "scrutineer", "manager", "business-unit"));
      Story begun =
          Story.referred(
              Story.of(new History(List.of(Northshire.FIRST, since)), "Mon 2 Mar 2026 9:00"),
              false);
      assertTrue(begun.by(People.COMMISSIONER).does(Story.done("log")).last().effective());
      assertTrue(
          forOthers(
              begun
                  .on("Tue 3 Mar 2026 9:00")
                  .by(People.COMMISSIONER)
                  .isRefused(Story.done("log"))));
    }
  }
}
