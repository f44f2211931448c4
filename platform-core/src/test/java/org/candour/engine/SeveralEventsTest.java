package org.candour.engine;

import static org.candour.engine.CaseScenario.done;
import static org.candour.engine.TestDates.day;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.time.Days;
import org.candour.engine.assessment.StepDeadline;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A limit counted from one of several events")
class SeveralEventsTest {
  private static final DeadlineAnchor ONE = new DeadlineAnchor.StepMet("one", "one was done");
  private static final DeadlineAnchor OTHER =
      new DeadlineAnchor.StepMet("other", "the other was done");

  private final CaseScenario story =
      CaseScenario.referredWith(
          PathwayFixtures.duty("one", "One", "NS-D-01", PathwayFixtures.DIRECTOR, Guards.none())
              .step(),
          PathwayFixtures.duty("other", "Other", "NS-D-02", PathwayFixtures.DIRECTOR, Guards.none())
              .step(),
          PathwayFixtures.duty("then", "Then", "NS-D-03", PathwayFixtures.DIRECTOR, Guards.none())
              .by(
                  TimeLimitFixtures.limit(
                      "NS-H-50",
                      new TimeLimitShape.Within(
                          new Days(7),
                          new DeadlineAnchor.FirstOf(List.of(ONE, OTHER), "the first of them"))),
                  TimeLimitFixtures.limit(
                      "NS-H-51",
                      new TimeLimitShape.Within(
                          new Days(7),
                          new DeadlineAnchor.LastOf(List.of(ONE, OTHER), "the last of them"))))
              .step());

  @Test
  void runs_from_the_first_to_happen_or_from_the_last_once_all_have() {
    CaseScenario caseScenario =
        story.on("Tue 3 Mar 2026 9:00").by(PeopleFixtures.DIRECTOR).does(done("other"));
    CaseScenario both =
        caseScenario.on("Thu 5 Mar 2026 9:00").by(PeopleFixtures.DIRECTOR).does(done("one"));

    assertEquals(Optional.of(day("Tue 10 Mar 2026")), caseScenario.due("then", "NS-H-50").day());
    assertEquals(Optional.of(day("Tue 10 Mar 2026")), both.due("then", "NS-H-50").day());

    assertEquals(StepDeadline.State.NOT_YET_RUNNING, caseScenario.due("then", "NS-H-51").state());
    assertEquals(Optional.of(day("Thu 12 Mar 2026")), both.due("then", "NS-H-51").day());
  }
}
