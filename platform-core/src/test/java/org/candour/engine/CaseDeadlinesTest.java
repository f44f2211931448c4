package org.candour.engine;

import static org.candour.engine.CaseScenario.answers;
import static org.candour.engine.CaseScenario.done;
import static org.candour.engine.CaseScenario.extended;
import static org.candour.engine.CaseScenario.fact;
import static org.candour.engine.CaseScenario.notified;
import static org.candour.engine.CaseScenario.returns;
import static org.candour.engine.CaseScenario.yes;
import static org.candour.engine.TestDates.at;
import static org.candour.engine.TestDates.day;
import static org.candour.engine.TestDates.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.ReviewEvent.CasePassedOn;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.scrutiny.ReviewFigures;
import org.candour.engine.scrutiny.ReviewFiguresCalculator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("When things are due")
class CaseDeadlinesTest {

  @Nested
  class A_limit {
    @Test
    void counts_from_what_really_happened_and_says_how() {
      StepDeadline due = CaseScenario.referred().due("notice", "NS-H-01");

      assertEquals(Optional.of(day("Fri 6 Mar 2026")), due.day());
      assertEquals(StepDeadline.State.OPEN, due.state());
      assertEquals("the Director", due.responsiblePartyName());
      assertEquals(2, due.anchorSequence());
      assertEquals(
          "6 March 2026: 5 working days after 27 February 2026 (counted as day 0), not counting"
              + " weekends. Counted from: the council became aware.",
          due.message());
    }

    @Test
    void counts_the_day_of_receipt_as_day_1_where_the_framework_says_so() {
      StepDeadline due = CaseScenario.referred().due("returns", "NS-H-03");

      assertEquals(Optional.of(day("Fri 13 Mar 2026")), due.day());
      assertEquals(
          "13 March 2026: working day 10, counting 2 March 2026 as day 1, not counting weekends."
              + " Counted from: the referral was received.",
          due.message());
    }

    @Test
    void does_not_run_before_what_it_counts_from_has_happened() {
      StepDeadline due = CaseScenario.referred().due("scrutiny", "NS-H-08");

      assertEquals(StepDeadline.State.NOT_YET_RUNNING, due.state());
      assertEquals(Optional.empty(), due.day());
      assertEquals(
          "Due 2 working days after the panel decided. The clock starts when that is recorded.",
          due.message());
    }

    @Test
    void can_be_met_until_the_end_of_its_last_day() {
      CaseScenario story = CaseScenario.referred();

      assertEquals(
          StepDeadline.State.OPEN,
          CaseScenario.due(story.about("Fri 6 Mar 2026 23:59"), "notice", "NS-H-01").state());
      assertEquals(
          StepDeadline.State.OVERDUE,
          CaseScenario.due(story.about("Sat 7 Mar 2026 0:00"), "notice", "NS-H-01").state());
    }

    @Test
    void that_was_kept_is_met_and_no_longer_open() {
      CaseScenario story =
          CaseScenario.referred()
              .on("Fri 6 Mar 2026 23:59")
              .by(PeopleFixtures.DIRECTOR)
              .does(notified(yes()));

      assertEquals(StepDeadline.State.MET, story.due("notice", "NS-H-01").state());
      assertTrue(story.assessment().open().stream().noneMatch(d -> d.step().equals("notice")));
      assertEquals(List.of(), story.flagged(EntryFlag.Kind.LATE));
    }

    @Test
    void that_was_missed_flags_the_duty_late_but_never_blocks_it() {
      CaseScenario story =
          CaseScenario.referred()
              .on("Mon 9 Mar 2026 9:00")
              .by(PeopleFixtures.DIRECTOR)
              .does(notified(yes()));

      assertEquals(StepDeadline.State.MET_LATE, story.due("notice", "NS-H-01").state());
      assertEquals(
          List.of(
              "Completed after the due date: 1 working day late. How this date is worked"
                  + " out: 6 March 2026: 5 working days after 27 February 2026 (counted as day"
                  + " 0), not counting weekends. Counted from: the council became aware."),
          story.flagged(EntryFlag.Kind.LATE));
      assertEquals(Optional.of("NS-H-01"), story.last().verdict().marks().get(0).rule());
    }

    @Test
    void is_checked_against_the_day_it_was_done_and_not_the_day_it_was_recorded() {
      CaseScenario story =
          CaseScenario.referred()
              .on("Mon 9 Mar 2026 9:00")
              .by(PeopleFixtures.MANAGER)
              .reports(on("Fri 6 Mar 2026"), notified(yes()));

      assertEquals(StepDeadline.State.MET, story.due("notice", "NS-H-01").state());
      assertEquals(List.of(), story.flagged(EntryFlag.Kind.LATE));
    }

    @Test
    void past_the_last_published_bank_holiday_is_provisional() {
      CaseScenario story = CaseScenario.referred(CaseScenario.blank("Wed 23 Dec 2026 9:00"), false);

      assertTrue(story.due("returns", "NS-H-03").calculation().orElseThrow().provisional());
      assertTrue(story.due("returns", "NS-H-03").message().contains("so this date may change"));
    }
  }

  @Nested
  class A_target {
    @Test
    void that_has_passed_is_not_called_overdue() {
      StepDeadline due =
          CaseScenario.due(CaseScenario.referred().about("Fri 6 Mar 2026 9:00"), "log", "NS-H-05");

      assertTrue(due.target());
      assertEquals(StepDeadline.State.OPEN, due.state());
      assertEquals(Optional.of(day("Thu 5 Mar 2026")), due.day());
    }

    @Test
    void that_was_missed_is_noted_and_not_flagged_late() {
      CaseScenario story =
          CaseScenario.referred()
              .on("Fri 6 Mar 2026 9:00")
              .by(PeopleFixtures.OFFICER)
              .does(done("log"));

      assertEquals(List.of(), story.flagged(EntryFlag.Kind.LATE));
      assertEquals(1, story.flagged(EntryFlag.Kind.NOTE).size());
      assertTrue(
          story
              .flagged(EntryFlag.Kind.NOTE)
              .get(0)
              .startsWith("Completed after its target date. "));
    }
  }

  @Nested
  class A_duty_of_each_agency {
    @Test
    void is_flagged_late_once_and_only_for_the_late_agency() {
      CaseScenario story =
          CaseScenario.referred()
              .asked()
              .by(PeopleFixtures.DIRECTOR)
              .does(returns("council"))
              .on("Mon 16 Mar 2026 9:00")
              .by(PeopleFixtures.OFFICER)
              .does(returns("police"));

      assertEquals(1, story.flagged(EntryFlag.Kind.LATE).size());
      assertEquals(
          List.of("Northshire ICB"),
          story.step("returns").due().stream().map(StepDeadline::responsiblePartyName).toList());
      assertEquals(StepDeadline.State.OVERDUE, story.due("returns", "NS-H-03").state());
    }

    @Test
    void is_due_from_each_of_them_soonest_first() {
      List<StepDeadline> open = CaseScenario.referred().asked().assessment().open();

      assertEquals("log", open.get(0).step());
      assertEquals(3, open.stream().filter(d -> d.step().equals("returns")).count());
    }
  }

  @Nested
  class Of_several_clocks {
    @Test
    void the_earliest_governs_and_the_others_are_named() {
      StepDeadline due = CaseScenario.referred().due("what-next", "NS-H-07");

      assertEquals(Optional.of(day("Mon 23 Mar 2026")), due.day());
      assertTrue(
          due.message().startsWith("The earliest deadline applies. 23 March 2026: 15 working"));
      assertTrue(due.message().contains("Also applies: 23 March 2026: 16 working days"));
    }

    @Test
    void the_earlier_awareness_brings_the_date_forward() {
      CaseScenario story =
          CaseScenario.referred()
              .by(PeopleFixtures.MANAGER)
              .does(fact("aware", new Value.Moment(on("Wed 25 Feb 2026"))));

      assertEquals(Optional.of(day("Thu 19 Mar 2026")), story.due("what-next", "NS-H-07").day());
      assertEquals(4, story.due("what-next", "NS-H-07").anchorSequence());
    }

    @Test
    void one_that_does_not_run_yet_is_named_and_does_not_govern() {
      CaseScenario story =
          CaseScenario.referred()
              .by(PeopleFixtures.MANAGER)
              .does(fact("aware", new Value.NotKnown()));

      StepDeadline due = story.due("what-next", "NS-H-07");
      assertEquals(Optional.of(day("Mon 23 Mar 2026")), due.day());
      assertTrue(
          due.message()
              .endsWith(
                  "Due 16 working days after the council became aware. The clock starts when that"
                      + " is recorded."));
    }
  }

  @Nested
  class A_window {
    @Test
    void shows_both_ends() {
      StepDeadline due = CaseScenario.referred().due("what-next", "NS-H-06");

      assertEquals(day("Thu 5 Mar 2026"), due.opens().orElseThrow().day());
      assertEquals(Optional.of(day("Mon 23 Mar 2026")), due.day());
      assertTrue(due.message().startsWith("Not before 5 March 2026: 3 working days after"));
      assertTrue(due.message().endsWith("Counted from: the referral was received."));
    }
  }

  @Nested
  class Where_no_date_can_be_calculated {
    @Test
    void it_is_set_case_by_case_and_the_framework_is_quoted() {
      StepDeadline due = CaseScenario.referred().due("commission", "NS-H-10");

      assertEquals(Optional.empty(), due.day());
      assertEquals("The panel sets the day for each review.", due.message());
    }

    @Test
    void the_date_set_for_this_case_applies() {
      CaseScenario story =
          CaseScenario.referred()
              .decided("review")
              .by(PeopleFixtures.MANAGER)
              .reports(
                  at("Wed 11 Mar 2026 14:00"),
                  extended("commission", "NS-H-10", "Fri 27 Mar 2026"));

      StepDeadline due = story.due("commission", "NS-H-10");
      assertEquals(Optional.of(day("Fri 27 Mar 2026")), due.day());
      assertEquals("Set for 27 March 2026. The panel sets the day for each review.", due.message());
      assertEquals(StepDeadline.State.OPEN, due.state());
    }

    @Test
    void a_step_that_may_not_come_too_soon_says_from_when_and_is_never_overdue() {
      CaseScenario story = commissioned();

      StepDeadline due = story.due("publish", "NS-H-12");
      assertEquals(day("Fri 27 Mar 2026"), due.opens().orElseThrow().day());
      assertEquals(Optional.empty(), due.day());
      assertEquals(StepDeadline.State.OPEN, due.state());
      assertEquals(
          StepDeadline.State.OPEN,
          CaseScenario.due(story.about("Mon 6 Jul 2026 9:00"), "publish", "NS-H-12").state());
      assertTrue(due.message().startsWith("Not before 27 March 2026: 7 working days after"));
    }

    private CaseScenario commissioned() {
      return CaseScenario.referred()
          .decided("review")
          .on("Thu 12 Mar 2026 9:00")
          .by(PeopleFixtures.SCRUTINEER)
          .does(answers("scrutiny", "agree"))
          .on("Tue 17 Mar 2026 9:00")
          .by(PeopleFixtures.MANAGER)
          .does(answers("national", "accepted"))
          .on("Wed 18 Mar 2026 9:00")
          .by(PeopleFixtures.DIRECTOR)
          .does(done("commission"));
    }
  }

  @Nested
  class A_step_that_is_not_asked_for {
    @Test
    void owes_nothing() {
      assertEquals(List.of(), CaseScenario.referred().step("family").due());
    }
  }

  @Nested
  class An_answer_that_sent_a_decision_back {
    private final CaseScenario story =
        CaseScenario.referred()
            .decided("review")
            .on("Thu 12 Mar 2026 9:00")
            .by(PeopleFixtures.SCRUTINEER)
            .does(answers("scrutiny", "challenge"));

    @Test
    void was_given_so_the_endorser_owes_nothing_until_there_is_a_new_decision() {
      assertEquals(
          StepDeadline.State.MET,
          CaseScenario.due(story.about("Mon 30 Mar 2026 9:00"), "scrutiny", "NS-H-08").state());
    }

    @Test
    void leaves_the_decision_due_by_its_own_limit() {
      assertEquals(StepDeadline.State.OPEN, story.due("what-next", "NS-H-07").state());
      assertEquals(
          StepDeadline.State.OVERDUE,
          CaseScenario.due(story.about("Mon 30 Mar 2026 9:00"), "what-next", "NS-H-07").state());
    }
  }

  @Test
  void a_clock_that_counts_from_a_moment_says_the_moment() {
    StepDeadline due = CaseScenario.referred().due("request", "NS-H-02");

    assertEquals(at("Tue 3 Mar 2026 9:00").instant(), due.calculation().orElseThrow().lastMoment());
    assertEquals(
        "3 March 2026 at 9am: 24 hours after 2 March 2026 at 9am. Counted from: the referral was"
            + " received.",
        due.message());
  }

  @Test
  void a_deadline_that_is_overdue_when_the_case_is_passed_on_was_missed() {
    CaseScenario late = CaseScenario.referred(CaseScenario.blank("Wed 1 Apr 2026 9:00"), false);
    CaseScenario passed =
        late.on("Thu 2 Apr 2026 9:00")
            .by(PeopleFixtures.MANAGER)
            .does(
                new CasePassedOn(
                    TestDates.day("Thu 2 Apr 2026"),
                    Map.of(CasePassedOn.AREA, new Value.Text("Eastshire"))));

    ReviewFigures figures =
        new ReviewFiguresCalculator(passed.caseFile(), passed.now().instant()).all().get(0);

    assertEquals(Set.of(late.now().day()), Set.copyOf(figures.daysOf(ReviewFigures.Concern.LATE)));
    assertEquals(List.of(), figures.daysOf(ReviewFigures.Concern.OVERDUE));
  }

  @Test
  void a_deadline_that_passed_before_the_referral_is_counted_from_the_referral() {
    CaseScenario late = CaseScenario.referred(CaseScenario.blank("Wed 1 Apr 2026 9:00"), false);

    assertEquals(
        Set.of(TestDates.day("Wed 1 Apr 2026")),
        Set.copyOf(
            new ReviewFiguresCalculator(late.caseFile(), late.now().instant())
                .all()
                .get(0)
                .daysOf(ReviewFigures.Concern.OVERDUE)));
  }
}
