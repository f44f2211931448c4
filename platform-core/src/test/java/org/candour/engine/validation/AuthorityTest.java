package org.candour.engine.validation;

import static org.candour.engine.TestDates.at;
import static org.candour.engine.TestDates.day;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.DutyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.OnDate;
import org.candour.engine.AccessEngine;
import org.candour.engine.CaseScenario;
import org.candour.engine.MeetingScenario;
import org.candour.engine.Northshire;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.PeopleFixtures;
import org.candour.engine.RecurringDutyCompletionTest;
import org.candour.engine.TestDates;
import org.candour.engine.access.CaseVisibilityFilterTest;
import org.candour.engine.meetings.BodyFile;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("The current framework determines the business unit and the scrutineer")
class AuthorityTest {
  private static final OnDate BEFORE = new OnDate(day("Fri 27 Feb 2026"));

  /** The Director was the business unit until March, and the Business Manager has been since. */
  private static final FrameworkHistory HANDED_OVER =
      new FrameworkHistory(
          List.of(
              Northshire.runBy("director", 1, "Thu 1 Jan 2026"),
              Northshire.runBy("manager", 2, "Mon 2 Mar 2026")));

  private static MeetingScenario of(FrameworkHistory frameworks, String body) {
    BodyFile bodyFile =
        new BodyFile(
            body, List.of(), frameworks, TestDates.CALENDAR, PeopleFixtures.APPOINTMENTS, Map.of());
    return new MeetingScenario(bodyFile, at("Mon 9 Mar 2026 9:00"));
  }

  private static boolean forOthers(List<Reason> refused) {
    return refused.stream().anyMatch(r -> r.kind() == Reason.Kind.AUTHORITY);
  }

  @Nested
  class In_the_journal_of_a_body {
    private final JournalEvent called = MeetingScenario.called("m1", "Fri 27 Feb 2026 10:00");

    @Test
    void the_former_business_unit_cannot_call_a_meeting_by_backdating() {
      MeetingScenario board = of(HANDED_OVER, "executive");
      assertTrue(forOthers(board.by(PeopleFixtures.DIRECTOR).isRefused(called)));
      assertTrue(forOthers(board.by(PeopleFixtures.DIRECTOR).isRefusedToReport(BEFORE, called)));
    }

    @Test
    void the_current_business_unit_reports_earlier_events() {
      MeetingScenario board = of(HANDED_OVER, "executive");
      assertEquals(
          1, board.by(PeopleFixtures.MANAGER).reports(BEFORE, called).bodyFile().journal().size());
    }

    @Test
    void a_former_member_cannot_record_meetings_by_backdating() {
      Framework since =
          Northshire.executiveOf(Northshire.runBy("manager", 2, "Mon 2 Mar 2026"), "icb");
      MeetingScenario board =
          of(
              new FrameworkHistory(
                  List.of(Northshire.runBy("manager", 1, "Thu 1 Jan 2026"), since)),
              "executive");
      assertTrue(forOthers(board.by(PeopleFixtures.CHIEF).isRefusedToReport(BEFORE, called)));
      assertEquals(
          1, board.by(PeopleFixtures.NURSE).reports(BEFORE, called).bodyFile().journal().size());
    }

    @Test
    void only_the_current_business_unit_withdraws_a_duty_recorded_by_another_user() {
      Framework before = withRecurringDuty(Northshire.runBy("director", 1, "Thu 1 Jan 2026"));
      Framework since = withRecurringDuty(Northshire.runBy("manager", 2, "Mon 2 Mar 2026"));
      MeetingScenario done =
          of(new FrameworkHistory(List.of(before, since)), BodyFile.NO_BODY)
              .by(PeopleFixtures.SCRUTINEER)
              .reports(
                  BEFORE,
                  new DutyEvent.DutyDone(
                      "audit",
                      Map.of(DutyEvent.DutyDone.NOTE, new Value.Text("See the minutes."))));
      JournalEvent back = CaseScenario.withdraws(1);
      assertTrue(forOthers(done.by(PeopleFixtures.DIRECTOR).isRefusedToReport(BEFORE, back)));
      assertEquals(
          2, done.by(PeopleFixtures.MANAGER).reports(BEFORE, back).bodyFile().journal().size());
    }

    private static Framework withRecurringDuty(Framework framework) {
      return Northshire.withRecurringDuties(
          framework, RecurringDutyCompletionTest.duty("audit", "Audit", Optional.empty()));
    }
  }

  @Nested
  class In_a_review_that_began_before {
    @Test
    void two_blind_steps_are_visible_to_the_current_business_unit() {
      FrameworkHistory frameworks =
          new FrameworkHistory(
              List.of(
                  CaseVisibilityFilterTest.runBy("inspector", 1, "Thu 1 Jan 2026"),
                  CaseVisibilityFilterTest.runBy("director", 2, "Mon 2 Mar 2026")));
      CaseScenario begun =
          CaseScenario.referred(CaseScenario.of(frameworks, "Fri 27 Feb 2026 16:00"), false)
              .on("Mon 9 Mar 2026 9:00");
      assertEquals(List.of("council-view", "police-view"), steps(begun, PeopleFixtures.DIRECTOR));
      assertEquals(List.of("police-view"), steps(begun, PeopleFixtures.INSPECTOR));
    }

    private static List<String> steps(CaseScenario story, PersonId person) {
      return CaseVisibilityFilterTest.steps(
          AccessEngine.visibleTo(story.caseFile(), story.assessment(), person));
    }

    @Test
    void the_current_scrutineer_represents_no_agency() {
      Framework since =
          Northshire.tagged(
              Northshire.version(2, day("Tue 3 Mar 2026"), PathwayFixtures.rapidReview(10)),
              Map.of("commissioner", "scrutineer", "manager", "business-unit"));
      CaseScenario begun =
          CaseScenario.referred(
              CaseScenario.of(
                  new FrameworkHistory(List.of(Northshire.FIRST, since)), "Mon 2 Mar 2026 9:00"),
              false);
      assertTrue(
          begun.by(PeopleFixtures.COMMISSIONER).does(CaseScenario.done("log")).last().effective());
      assertTrue(
          forOthers(
              begun
                  .on("Tue 3 Mar 2026 9:00")
                  .by(PeopleFixtures.COMMISSIONER)
                  .isRefused(CaseScenario.done("log"))));
    }
  }
}
