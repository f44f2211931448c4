package org.candour.engine;

import static org.candour.engine.CaseScenario.extended;
import static org.candour.engine.TestDates.day;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimit.Extension;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.time.Days;
import org.candour.engine.assessment.StepDeadline;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An extension has a ceiling, beyond which the next authority decides")
class TieredExtensionTest {
  private static final Extension BEYOND =
      new Extension(
          RuleFixtures.rule("NS-H-42", "The scrutineer may give 20 working days."),
          List.of(new Owner.HolderOf("scrutineer", "the Independent Scrutineer")),
          Optional.of(PathwayFixtures.elapsed(20)),
          Optional.empty(),
          Optional.empty());
  private static final Extension DIRECTOR =
      new Extension(
          RuleFixtures.rule("NS-H-41", "The Director may give 10 working days."),
          List.of(PathwayFixtures.DIRECTOR),
          Optional.of(PathwayFixtures.elapsed(10)),
          Optional.of(BEYOND),
          Optional.empty());

  private final CaseScenario story =
      CaseScenario.referredWith(
          PathwayFixtures.duty(
                  "report", "Report in", "NS-D-01", PathwayFixtures.MANAGER, Guards.none())
              .by(
                  new TimeLimit(
                      RuleFixtures.rule("NS-H-40", "Within 7 days."),
                      new TimeLimitShape.Within(new Days(7), PathwayFixtures.REFERRAL),
                      false,
                      Optional.of(DIRECTOR)),
                  new TimeLimit(
                      RuleFixtures.rule("NS-H-40", "Within 7 days."),
                      new TimeLimitShape.Within(new Days(5), PathwayFixtures.REFERRAL),
                      true,
                      Optional.empty()))
              .step());

  @Test
  void the_ceiling_is_counted_once_however_often_time_was_given() {
    CaseScenario given =
        story.by(PeopleFixtures.DIRECTOR).does(extended("report", "NS-H-40", "Fri 20 Mar 2026"));

    assertEquals(
        1,
        given
            .by(PeopleFixtures.DIRECTOR)
            .isRefused(extended("report", "NS-H-40", "Wed 25 Mar 2026"))
            .size());
    assertTrue(
        given
            .by(PeopleFixtures.SCRUTINEER)
            .does(extended("report", "NS-H-40", "Wed 25 Mar 2026"))
            .last()
            .effective());
  }

  @Test
  void a_target_beside_the_limit_does_not_move_with_it() {
    CaseScenario given =
        story.by(PeopleFixtures.DIRECTOR).does(extended("report", "NS-H-40", "Fri 20 Mar 2026"));

    assertEquals(
        List.of(Optional.of(day("Fri 20 Mar 2026")), Optional.of(day("Sat 7 Mar 2026"))),
        given.step("report").due().stream().map(StepDeadline::day).toList());
    assertEquals(
        StepDeadline.State.OPEN,
        CaseScenario.step(given.about("Mon 16 Mar 2026 9:00"), "report").due().get(1).state());
  }
}
