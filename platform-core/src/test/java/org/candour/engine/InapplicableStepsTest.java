package org.candour.engine;

import static org.candour.engine.CaseScenario.decides;
import static org.candour.engine.CaseScenario.fullPanel;
import static org.candour.engine.PathwayFixtures.DIRECTOR;
import static org.candour.engine.PathwayFixtures.duty;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;
import org.candour.domain.pathway.StepGuard.After;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.summary.CaseSummariser;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A step no longer applies when its prerequisite no longer applies")
class InapplicableStepsTest {
  private static final After REVIEW = new After("what-next", Set.of("review"));
  private static final After EXERCISE = new After("what-next", Set.of("exercise"));

  /**
   * Builds the rapid review with these extra steps. The child is alive, so steps for a death do not
   * apply.
   */
  private static CaseScenario with(Step... more) {
    return CaseScenario.referredUnder(Northshire.first(PathwayFixtures.adding(more))).returned();
  }

  private static CaseScenario decided(CaseScenario story, String option) {
    return story
        .on("Wed 11 Mar 2026 14:00")
        .by(PeopleFixtures.MANAGER)
        .does(decides(option, fullPanel()));
  }

  private static Step step(String id, After... after) {
    return duty(id, id, "NS-Z-01", DIRECTOR, Guards.of(Optional.empty(), List.of(after))).step();
  }

  private static Step afterADeath(String id, After... after) {
    StepGuard guard = Guards.of(Optional.of(Northshire.DIED), List.of(after));
    return duty(id, id, "NS-Z-02", DIRECTOR, guard).step();
  }

  private static After any(String step) {
    return new After(step, Set.of());
  }

  @Nested
  class Two_branches_that_meet_again {
    private final CaseScenario story =
        with(step("a", REVIEW), step("d", EXERCISE), step("join", any("a"), any("d")));

    @Test
    void wait_only_for_the_one_that_was_taken() {
      CaseScenario exercise = decided(story, "exercise");

      assertEquals(State.WAITS, exercise.step("join").state());
      assertEquals(
          State.OPEN,
          exercise.by(PeopleFixtures.DIRECTOR).does(CaseScenario.done("d")).step("join").state());
    }
  }

  @Nested
  class That_is_not_for_this_case {

    @Test
    void passes_its_prerequisites_on_to_later_steps() {
      CaseScenario story = with(step("a", REVIEW), afterADeath("m", any("a")), step("b", any("m")));

      assertEquals(State.WAITS, story.step("b").state());
      CaseScenario review = decided(story, "review");
      assertEquals(State.WAITS, review.step("b").state());
      assertEquals(
          State.OPEN,
          review.by(PeopleFixtures.DIRECTOR).does(CaseScenario.done("a")).step("b").state());
      assertEquals(State.NOT_ASKED, decided(story, "exercise").step("b").state());
    }
  }

  @Test
  void a_review_in_which_no_step_applies_counts_as_closed_on_the_day_of_its_referral() {
    ReviewType type =
        PathwayFixtures.with(PathwayFixtures.rapidReview(10), List.of(afterADeath("m")));
    var framework = Northshire.first(type);
    CaseScenario story =
        CaseScenario.referredUnder(framework)
            .on("Wed 1 Apr 2026 9:00")
            .by(PeopleFixtures.MANAGER)
            .does(
                new RetentionEvent.HoldPlaced(
                    Optional.empty(),
                    Optional.empty(),
                    Map.of(RetentionEvent.REASON, new Value.Text("An inquest."))));

    assertEquals(
        Optional.of(TestDates.day("Mon 2 Mar 2026")),
        new CaseSummariser(story.caseFile(), story.assessment())
            .summarise("case")
            .reviews()
            .get(0)
            .ended());
  }

  @Test
  void two_steps_after_each_other_keep_what_comes_after_them_waiting() {
    CaseScenario story =
        with(afterADeath("m", any("n")), afterADeath("n", any("m")), step("b", any("m")));

    assertEquals(State.WAITS, story.step("b").state());
  }
}
