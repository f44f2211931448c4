package org.candour.engine;

import static org.candour.engine.TestDates.day;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;
import org.candour.domain.time.CountingConvention;
import org.candour.domain.time.Days;
import org.candour.domain.time.WorkingCalendar;
import org.candour.domain.time.WorkingDays;
import org.candour.engine.calendar.DeadlineOrderConflict;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A closed day that moves a step's deadline past that of a dependent step")
class DeadlineOrderConflictTest {
  /**
   * Assessment is due within 5 working days and notification within 7 days, so both fall on Monday
   * 9 March.
   */
  private static CaseScenario story(StepGuard guard) {
    Step assess =
        PathwayFixtures.duty(
                "assess", "Assess it", "NS-X-01", PathwayFixtures.MANAGER, Guards.none())
            .by(
                PathwayFixtures.within(
                    "NS-X-02",
                    new WorkingDays(5, CountingConvention.RECEIPT_IS_DAY_0),
                    PathwayFixtures.REFERRAL))
            .step();
    Step tell =
        PathwayFixtures.duty(
                "tell", "Tell the regulator", "NS-X-03", PathwayFixtures.MANAGER, guard)
            .by(PathwayFixtures.within("NS-X-04", new Days(7), PathwayFixtures.REFERRAL))
            .step();
    var type = PathwayFixtures.with(PathwayFixtures.rapidReview(10), List.of(assess, tell));
    return CaseScenario.referredUnder(Northshire.first(type));
  }

  private static WorkingCalendar closed(String day) {
    return TestDates.CALENDAR.withClosures(
        "then", 4, Map.of(day(day), "office closed: Staff training"));
  }

  private static LocalDate assessmentDue(CaseScenario story) {
    Instant now = story.now().instant();
    return Engine.assess(story.caseFile().withCalendar(closed("Wed 4 Mar 2026")), now, now)
        .open()
        .stream()
        .filter(due -> due.step().equals("assess"))
        .findFirst()
        .orElseThrow()
        .day()
        .orElseThrow();
  }

  @Test
  void stops_at_the_fixed_limit_of_the_step_that_waits() {
    assertEquals(day("Mon 9 Mar 2026"), assessmentDue(story(PathwayFixtures.after("assess"))));
    assertEquals(day("Tue 10 Mar 2026"), assessmentDue(story(Guards.none())));
  }

  private static List<String> closing(String day, CaseScenario story) {
    WorkingCalendar then = closed(day);
    return ScheduleEngine.movedDates(story.caseFile(), then, story.now().instant())
        .outOfOrder()
        .stream()
        .map(DeadlineOrderConflict::message)
        .toList();
  }

  @Test
  void is_reported_with_a_message() {
    assertEquals(
        List.of(
            "“Assess it” would be due by 10 March 2026. “Tell the regulator” cannot start"
                + " until then, but is due by 9 March 2026. “Assess it” will be held at 9 March 2026"),
        closing("Wed 4 Mar 2026", story(PathwayFixtures.after("assess"))));
  }

  @Test
  void is_not_reported_if_nothing_moves_or_nothing_depends_on_it() {
    assertEquals(List.of(), closing("Wed 11 Mar 2026", story(PathwayFixtures.after("assess"))));
    assertEquals(List.of(), closing("Wed 4 Mar 2026", story(Guards.none())));
  }
}
