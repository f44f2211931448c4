package org.candour.engine;

import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.CaseScenario.done;
import static org.candour.engine.TestDates.day;
import static org.candour.engine.TestDates.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.Days;
import org.candour.domain.time.MinimumGap;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.StepDeadline;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A step that must precede another event by a minimum gap")
class MinimumGapStepTest {
  private static final DeadlineAnchor PUBLICATION =
      new DeadlineAnchor.StepPlanned("publish", "the planned date of “Publish the report”");

  private final CaseScenario story =
      CaseScenario.referredWith(copy(), publish()).on("Mon 23 Mar 2026 9:00");

  private static Step copy() {
    TimeLimitShape ahead =
        new TimeLimitShape.Ahead(new MinimumGap(PathwayFixtures.elapsed(7)), PUBLICATION);
    return PathwayFixtures.duty(
            "copy", "Copy sent", "NS-P-01", PathwayFixtures.DIRECTOR, Guards.none())
        .by(TimeLimitFixtures.limit("NS-H-30", ahead))
        .step();
  }

  private static Step publish() {
    return PathwayFixtures.duty(
            "publish", "Publish the report", "NS-P-02", PathwayFixtures.DIRECTOR, Guards.none())
        .step();
  }

  private static JournalEvent planned(String day) {
    return new ProgressEvent.StepDatePlanned("r1", "publish", on(day));
  }

  @Nested
  class While_nothing_is_planned {
    @Test
    void it_has_no_date_and_says_what_it_waits_for() {
      StepDeadline due = story.due("copy", "NS-H-30");

      assertEquals(StepDeadline.State.NOT_YET_RUNNING, due.state());
      assertEquals(
          "Due 7 working days before the planned date of “Publish the report”. The clock starts"
              + " when that is recorded.",
          due.message());
    }
  }

  @Nested
  class Once_publication_is_planned {
    private final CaseScenario set =
        story.by(PeopleFixtures.DIRECTOR).does(planned("Tue 14 Apr 2026"));

    @Test
    void the_copy_is_due_a_number_of_working_days_before_skipping_easter() {
      StepDeadline due = set.due("copy", "NS-H-30");

      assertEquals(Optional.of(day("Wed 1 Apr 2026")), due.day());
      assertEquals(
          "1 April 2026: 7 working days before 14 April 2026, not counting weekends, 3 April 2026"
              + " (Good Friday) and 6 April 2026 (Easter Monday). Counted from: the planned date of"
              + " “Publish the report”.",
          due.message());
    }

    @Test
    void the_last_plan_counts() {
      CaseScenario moved = set.by(PeopleFixtures.MANAGER).does(planned("Thu 16 Apr 2026"));

      assertEquals(Optional.of(day("Tue 7 Apr 2026")), moved.due("copy", "NS-H-30").day());
    }
  }

  @Nested
  class Publication {
    @Test
    void may_not_be_planned_sooner_than_a_copy_sent_today_would_allow() {
      List<Reason> refused =
          story.by(PeopleFixtures.DIRECTOR).isRefused(planned("Tue 31 Mar 2026"));

      assertMessages(
          refused,
          "31 March 2026 is too early for “Publish the report”. The earliest date is 1"
              + " April 2026.");
      assertEquals(Optional.of("on"), refused.get(0).field());
      assertEquals("NS-H-30", refused.get(0).rule().orElseThrow().id().value());
      assertTrue(
          story.by(PeopleFixtures.DIRECTOR).does(planned("Wed 1 Apr 2026")).last().effective());
    }

    @Test
    void may_not_be_recorded_while_no_copy_was_sent() {
      assertEquals(1, story.by(PeopleFixtures.DIRECTOR).isRefused(done("publish")).size());
    }

    @Test
    void is_planned_by_its_owner_or_the_business_unit() {
      assertMessages(
          story.by(PeopleFixtures.OFFICER).isRefused(planned("Wed 1 Apr 2026")),
          "The date of “Publish the report” can only be set by the Director or the"
              + " business unit.");
    }

    @Test
    void is_offered_a_day_since_the_copy_counts_from_its_plan() {
      Offer plan = story.offer(Offer.Act.PLAN_DAY, "publish").orElseThrow();

      assertEquals("Set a date: Publish the report", plan.label());
      assertTrue(plan.open());
      assertEquals(Optional.empty(), story.offer(Offer.Act.PLAN_DAY, "copy"));
    }

    @Test
    void shows_the_day_that_was_planned_and_is_offered_another() {
      CaseScenario set = story.by(PeopleFixtures.DIRECTOR).does(planned("Tue 14 Apr 2026"));

      assertEquals(Optional.of(on("Tue 14 Apr 2026")), set.step("publish").planned());
      assertEquals(
          "Change the date: Publish the report",
          set.offer(Offer.Act.PLAN_DAY, "publish").orElseThrow().label());
    }

    @Test
    void cannot_be_planned_again_once_published() {
      CaseScenario out =
          story
              .by(PeopleFixtures.DIRECTOR)
              .does(done("copy"))
              .on("Wed 1 Apr 2026 9:00")
              .by(PeopleFixtures.DIRECTOR)
              .does(done("publish"));

      assertMessages(
          out.by(PeopleFixtures.DIRECTOR).isRefused(planned("Fri 1 May 2026")),
          "“Publish the report” has already been recorded, so its date cannot be changed.");
    }
  }

  @Nested
  class The_next_meeting {
    private final DeadlineAnchor next =
        new DeadlineAnchor.NextMeeting(
            "panel", PathwayFixtures.REFERRAL, "the next meeting of the panel", false);
    private final CaseScenario story =
        CaseScenario.referredWith(
            decision(),
            PathwayFixtures.duty(
                    "papers", "Papers out", "NS-P-03", PathwayFixtures.DIRECTOR, Guards.none())
                .by(
                    TimeLimitFixtures.limit(
                        "NS-H-31",
                        new TimeLimitShape.Earliest(
                            List.of(
                                new TimeLimitShape.Within(new Days(21), PathwayFixtures.REFERRAL),
                                new TimeLimitShape.Within(
                                    new org.candour.domain.time.BackwardLimit(
                                        PathwayFixtures.elapsed(5)),
                                    next)))))
                .step());

    private static Step decision() {
      return DecisionFixtures.decision(
          "what-next",
          "What happens next",
          RuleFixtures.rule("NS-I-01", "The panel decides what happens next."),
          PathwayFixtures.PANEL,
          "review");
    }

    private JournalEvent meets(String meeting, String day) {
      return new ProgressEvent.DecisionScheduled(
          "r1", "what-next", "panel", meeting, "i1", on(day), Map.of());
    }

    @Test
    void stays_the_first_of_them_when_another_is_set_for_later() {
      CaseScenario two =
          story
              .by(PeopleFixtures.MANAGER)
              .does(meets("m1", "Mon 16 Mar 2026"))
              .by(PeopleFixtures.MANAGER)
              .does(meets("m2", "Thu 19 Mar 2026"));

      assertEquals(Optional.of(day("Mon 9 Mar 2026")), two.due("papers", "NS-H-31").day());
    }
  }
}
