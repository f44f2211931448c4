package org.candour.engine;

import static org.candour.engine.CaseScenario.answers;
import static org.candour.engine.TestDates.day;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Circular and minimal step definitions")
class CircularAndMinimalStepsTest {

  private static Step step(String id) {
    return PathwayFixtures.rapidReview(10).step(id).orElseThrow();
  }

  @Test
  void a_decision_may_have_to_answer_a_challenge_within_days_of_it() {
    DeadlineAnchor challenge = new DeadlineAnchor.StepMet("scrutiny", "the scrutineer answered");
    Step.Decision decides = (Step.Decision) step("what-next");
    Step.Decision answering =
        RecordCopy.with(
            decides,
            Map.of(
                "guard",
                Guards.none(),
                "limits",
                List.of(PathwayFixtures.within("NS-H-30", PathwayFixtures.elapsed(1), challenge))));
    CaseScenario decided =
        CaseScenario.referredWith(answering, step("scrutiny"))
            .on("Wed 11 Mar 2026 14:00")
            .by(PeopleFixtures.MANAGER)
            .does(CaseScenario.decides("review", CaseScenario.fullPanel()));

    assertEquals(StepStatus.State.OPEN, decided.step("scrutiny").state());
    CaseScenario challenged =
        decided
            .on("Thu 12 Mar 2026 9:00")
            .by(PeopleFixtures.SCRUTINEER)
            .does(answers("scrutiny", "challenge"));
    assertEquals(Optional.of(day("Fri 13 Mar 2026")), challenged.due("what-next", "NS-H-30").day());
    assertEquals(StepDeadline.State.OPEN, challenged.due("what-next", "NS-H-30").state());
  }

  @Test
  void two_steps_that_wait_for_each_other_do_not_cause_an_infinite_loop() {
    CaseScenario story =
        CaseScenario.referredWith(
            PathwayFixtures.duty(
                    "a", "First", "X-1", PathwayFixtures.DIRECTOR, PathwayFixtures.after("b"))
                .step(),
            PathwayFixtures.duty(
                    "b", "Second", "X-2", PathwayFixtures.DIRECTOR, PathwayFixtures.after("a"))
                .step());

    assertEquals(StepStatus.State.WAITS, story.step("a").state());
    assertEquals(StepStatus.State.WAITS, story.step("b").state());
  }

  @Test
  void limits_of_one_rule_on_two_steps_are_extended_one_by_one() {
    TimeLimit limit =
        new TimeLimit(
            RuleFixtures.rule("X-H", "Within 5 working days."),
            PathwayFixtures.within("X-H", PathwayFixtures.elapsed(5), PathwayFixtures.REFERRAL)
                .shape(),
            false,
            Optional.of(
                new TimeLimit.Extension(
                    RuleFixtures.rule("X-E", "By the Director."),
                    List.of(PathwayFixtures.DIRECTOR))));
    CaseScenario story =
        CaseScenario.referredWith(
                PathwayFixtures.duty("a", "First", "X-1", PathwayFixtures.DIRECTOR, Guards.none())
                    .by(limit)
                    .step(),
                PathwayFixtures.duty("b", "Second", "X-2", PathwayFixtures.DIRECTOR, Guards.none())
                    .by(limit)
                    .step())
            .by(PeopleFixtures.DIRECTOR)
            .does(CaseScenario.extended("a", "X-H", "Fri 13 Mar 2026"));

    assertEquals(Optional.of(day("Fri 13 Mar 2026")), story.due("a", "X-H").day());
    assertEquals(Optional.of(day("Mon 9 Mar 2026")), story.due("b", "X-H").day());
  }
}
