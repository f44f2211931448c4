package org.candour.engine;

import static org.candour.engine.CaseScenario.extended;
import static org.candour.engine.TestDates.day;
import static org.candour.engine.TestDates.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.CaseMigrationEvent.CaseMigrated;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.NoResponseRule;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepLabels;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.time.MinimumGap;
import org.candour.engine.assessment.StepDeadline;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Linked deadlines move together")
class LinkedDeadlinesTest {

  @Nested
  class An_extension_of_a_decision {
    private final CaseScenario given =
        CaseScenario.referredWith(before(), decision(), answer(), outcome())
            .by(PeopleFixtures.DIRECTOR)
            .does(extended("decide", "NS-H-51", "Mon 30 Mar 2026"));

    private static TimeLimit within(String rule, int days) {
      return PathwayFixtures.within(rule, PathwayFixtures.elapsed(days), PathwayFixtures.REFERRAL);
    }

    private static Step before() {
      return PathwayFixtures.duty(
              "prepare", "Prepare", "NS-D-50", PathwayFixtures.MANAGER, Guards.none())
          .by(within("NS-H-49", 10))
          .step();
    }

    private static Step decision() {
      return decision(15);
    }

    private static Step decision(int days) {
      TimeLimit last = within("NS-H-51", days);
      return new Step.Decision(
          "decide",
          "What follows",
          RuleFixtures.rule("NS-I-50", "The Director decides."),
          Guards.none(),
          List.of(
              within("NS-H-50", 12),
              new TimeLimit(
                  last.rule(),
                  last.shape(),
                  false,
                  Optional.of(
                      new TimeLimit.Extension(
                          RuleFixtures.rule("NS-H-59", "The Director may extend it."),
                          List.of(PathwayFixtures.DIRECTOR))))),
          PathwayFixtures.DIRECTOR,
          List.of(),
          List.of(DecisionFixtures.option("review"), DecisionFixtures.option("nothing")),
          Optional.empty(),
          false);
    }

    private static Step answer() {
      return new Step.Endorsement(
          "answer",
          "Scrutineer's answer",
          RuleFixtures.rule("NS-I-51", "The scrutineer answers."),
          Guards.none(),
          List.of(within("NS-H-52", 14)),
          new Owner.HolderOf("scrutineer", "the Independent Scrutineer"),
          List.of(),
          "decide",
          List.of(DecisionFixtures.outcome("agree", "Agrees", EndorsementOutcome.Effect.PASSES)),
          NoResponseRule.WAITS,
          Optional.empty(),
          false,
          StepLabels.NONE);
    }

    private static Step outcome() {
      return outcome(16);
    }

    private static Step outcome(int days) {
      return PathwayFixtures.duty(
              "pass-on",
              "Pass it on",
              "NS-D-51",
              PathwayFixtures.MANAGER,
              PathwayFixtures.after("answer"))
          .by(within("NS-H-53", days))
          .step();
    }

    @Test
    void adds_the_same_working_days_to_its_other_limits_and_to_later_steps() {
      assertEquals(Optional.of(day("Mon 30 Mar 2026")), given.due("decide", "NS-H-51").day());
      assertEquals(Optional.of(day("Wed 25 Mar 2026")), given.due("decide", "NS-H-50").day());
      assertEquals(Optional.of(day("Fri 27 Mar 2026")), given.due("answer", "NS-H-52").day());
      assertEquals(Optional.of(day("Tue 31 Mar 2026")), given.due("pass-on", "NS-H-53").day());
      assertTrue(
          given
              .due("answer", "NS-H-52")
              .message()
              .startsWith(
                  "Moved to 27 March 2026, because “What follows” was extended. Original"
                      + " deadline: 20 March 2026"));
    }

    /** Returns a case under the first policy, once one with these limits is in force. */
    private CaseScenario superseded(int decide, int passOn) {
      CaseScenario story = CaseScenario.referredWith(before(), decision(), answer(), outcome());
      Framework first = story.caseFile().frameworks().version(1).orElseThrow();
      Framework second =
          Northshire.withSteps(before(), decision(decide), answer(), outcome(passOn))
              .withVersion(2, day("Wed 4 Mar 2026"));
      return story.under(new FrameworkHistory(List.of(first, second))).on("Thu 5 Mar 2026 9:00");
    }

    private static CaseScenario extend(CaseScenario story) {
      return story
          .by(PeopleFixtures.DIRECTOR)
          .does(extended("decide", "NS-H-51", "Mon 30 Mar 2026"));
    }

    private static CaseScenario move(CaseScenario story) {
      return story.by(PeopleFixtures.MANAGER).does(new CaseMigrated(2, Set.of("r1")));
    }

    @ParameterizedTest
    @CsvSource({"10,16", "10,11", "18,16", "25,16"})
    void gives_a_later_step_a_date_that_a_move_does_not_shift(int decide, int passOn) {
      StepDeadline due = move(extend(superseded(decide, passOn))).due("pass-on", "NS-H-53");

      assertEquals(Optional.of(day("Tue 31 Mar 2026")), due.day());
      assertEquals(Optional.of(day("Tue 24 Mar 2026")), due.extendedFrom());
    }

    @Test
    void is_not_added_to_a_new_limit_that_outlasts_it() {
      assertEquals(
          Optional.of(day("Thu 2 Apr 2026")),
          move(extend(superseded(15, 23))).due("pass-on", "NS-H-53").day());
    }

    @Test
    void after_a_move_counts_from_the_new_limits() {
      assertEquals(
          Optional.of(day("Wed 1 Apr 2026")),
          extend(move(superseded(10, 12))).due("pass-on", "NS-H-53").day());
    }

    @Test
    void does_not_extend_earlier_steps() {
      assertEquals(Optional.of(day("Mon 16 Mar 2026")), given.due("prepare", "NS-H-49").day());
    }
  }

  @Nested
  class A_planned_day {
    private static Step copy() {
      return PathwayFixtures.duty(
              "copy", "Copy sent", "NS-P-01", PathwayFixtures.DIRECTOR, Guards.none())
          .step();
    }

    private static Step publish() {
      return PathwayFixtures.duty(
              "publish",
              "Publish",
              "NS-P-02",
              PathwayFixtures.DIRECTOR,
              PathwayFixtures.after("copy"))
          .by(
              TimeLimitFixtures.limit(
                  "NS-H-30",
                  new TimeLimitShape.NotBefore(
                      new MinimumGap(PathwayFixtures.elapsed(7)),
                      new DeadlineAnchor.StepMet("copy", "the copy was sent"))))
          .step();
    }

    @Test
    void sets_the_deadline_of_a_step_that_must_precede_it() {
      CaseScenario story = CaseScenario.referredWith(copy(), publish());
      assertEquals(List.of(), story.step("copy").due());

      CaseScenario planned =
          story
              .by(PeopleFixtures.DIRECTOR)
              .does(new ProgressEvent.StepDatePlanned("r1", "publish", on("Tue 14 Apr 2026")));
      StepDeadline due = planned.due("copy", "NS-H-30");
      assertEquals(Optional.of(day("Wed 1 Apr 2026")), due.day());
      assertEquals(StepDeadline.State.OPEN, due.state());
    }
  }

  @Nested
  class A_duty_fulfilled_by_the_referral {
    private final CaseScenario story = CaseScenario.referredWith(form());

    private static Step form() {
      return PathwayFixtures.duty(
              "form", "Form sent", "NS-F-50", PathwayFixtures.MANAGER, Guards.none())
          .by(
              PathwayFixtures.within(
                  "NS-H-54", PathwayFixtures.elapsed(1), PathwayFixtures.REFERRAL))
          .doneByReferral()
          .step();
    }

    @Test
    void can_still_be_recorded_for_another_day_once() {
      CaseScenario recorded =
          story
              .on("Thu 5 Mar 2026 9:00")
              .by(PeopleFixtures.MANAGER)
              .does(CaseScenario.done("form"));
      assertEquals(StepDeadline.State.MET_LATE, recorded.due("form", "NS-H-54").state());
      assertEquals(
          1, recorded.by(PeopleFixtures.MANAGER).isRefused(CaseScenario.done("form")).size());
    }
  }
}
