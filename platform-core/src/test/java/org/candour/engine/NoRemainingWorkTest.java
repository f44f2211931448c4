package org.candour.engine;

import static org.candour.engine.CaseScenario.done;
import static org.candour.engine.TestDates.at;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.time.Months;
import org.candour.domain.time.Recurrence;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.Assessment.WorkListItem;
import org.candour.engine.assessment.ReviewEnding;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.scrutiny.ReviewFigures;
import org.candour.engine.scrutiny.ReviewFiguresCalculator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("When no work remains, or a duty has no owner")
class NoRemainingWorkTest {
  private static final String BEGINS = "Mon 2 Mar 2026 9:00";

  private static Step simple(String id) {
    return PathwayFixtures.duty(id, "Do " + id, "X-" + id, PathwayFixtures.MANAGER, Guards.none())
        .step();
  }

  private static Step monthly() {
    TimeLimitShape again =
        new TimeLimitShape.Again(
            new Recurrence(new Months(1, false), false),
            PathwayFixtures.REFERRAL,
            Optional.empty());
    return PathwayFixtures.duty(
            "news", "Tell the family", "X-news", PathwayFixtures.MANAGER, Guards.none())
        .by(TimeLimitFixtures.limit("X-again", again))
        .step();
  }

  private static Optional<ReviewEnding> ended(CaseScenario story) {
    return story.assessment().reviews().get(0).ended();
  }

  @Nested
  class A_review {
    private final CaseScenario first =
        CaseScenario.referredWith(simple("a"), simple("b"), monthly())
            .on("Tue 3 Mar 2026 9:00")
            .by(PeopleFixtures.MANAGER)
            .does(done("b"));
    private final CaseScenario both =
        first.on("Wed 4 Mar 2026 9:00").by(PeopleFixtures.MANAGER).does(done("a"));

    @Test
    void ends_with_its_last_step_and_stops_its_recurring_duties() {
      assertEquals(Optional.empty(), ended(first));
      assertEquals(StepStatus.State.OPEN, first.step("news").state());
      assertEquals(
          Optional.of("Do a"),
          ended(both).map(reviewEnding -> reviewEnding.by().orElseThrow().name()));
      assertEquals(Optional.of(at("Wed 4 Mar 2026 9:00")), ended(both).map(ReviewEnding::when));
      assertEquals(StepStatus.State.NOT_ASKED, both.step("news").state());
      assertEquals(List.of(), both.assessment().open());
    }

    @Test
    void counts_as_ended_in_the_statistics() {
      assertEquals(
          Map.of(ReviewFigures.Stage.ENDED, 2L),
          new ReviewFiguresCalculator(both.caseFile(), both.now().instant()).all().get(0).days());
    }

    @Test
    void goes_on_when_something_is_open_again() {
      CaseScenario again =
          both.by(PeopleFixtures.MANAGER).does(CaseScenario.withdraws(both.last().sequence()));
      assertEquals(Optional.empty(), ended(again));
      assertEquals(StepStatus.State.OPEN, again.step("news").state());
      assertEquals(Optional.empty(), both.assessment().reviews().get(0).closed());
    }
  }

  @Nested
  class Lateness {
    private static Optional<String> late(String done, String step, String rule) {
      Assessment assessment = CaseScenario.referred().about(done);
      StepDeadline due = CaseScenario.due(assessment, step, rule);
      return due.late(assessment.about());
    }

    @Test
    void is_expressed_in_the_unit_of_the_limit() {
      // five working days from Friday 27 February: due on Friday 6 March
      assertEquals(Optional.empty(), late("Fri 6 Mar 2026 23:00", "notice", "NS-H-01"));
      assertEquals(
          Optional.of("less than 1 working day"), late("Sun 8 Mar 2026 9:00", "notice", "NS-H-01"));
      assertEquals(Optional.of("1 working day"), late("Mon 9 Mar 2026 9:00", "notice", "NS-H-01"));
      assertEquals(
          Optional.of("6 working days"), late("Mon 16 Mar 2026 9:00", "notice", "NS-H-01"));
      // 24 hours from Monday at 9am
      assertEquals(Optional.of("2 hours"), late("Tue 3 Mar 2026 11:01", "request", "NS-H-02"));
      assertEquals(Optional.of("10 days"), late("Fri 13 Mar 2026 9:01", "request", "NS-H-02"));
    }

    @Test
    void stays_as_it_was_once_it_is_done() {
      CaseScenario done =
          CaseScenario.referred()
              .on("Mon 9 Mar 2026 9:00")
              .by(PeopleFixtures.DIRECTOR)
              .does(CaseScenario.notified(CaseScenario.yes()));
      assertEquals(
          Optional.of("1 working day"),
          done.due("notice", "NS-H-01").late(at("Wed 1 Apr 2026 9:00").instant()));
    }
  }

  @Nested
  class A_referral_without_effect {
    private final CaseScenario reported =
        CaseScenario.blank(BEGINS)
            .by(PeopleFixtures.MANAGER)
            .reports(
                at(BEGINS),
                new ReviewEvent.CaseOpened("NS-2"),
                new ReviewEvent.FactsRecorded(
                    Map.of(
                        "child",
                        CaseScenario.yes(),
                        "died",
                        CaseScenario.yes(),
                        "abuse",
                        CaseScenario.yes())),
                new ReviewEvent.ReviewOpened("r1", "rapid", "police", Map.of()));

    @Test
    void is_for_the_business_unit_to_look_at() {
      assertEquals(List.of(), reported.assessment().reviews());
      assertEquals(
          List.of(3L),
          reported.assessment().workList().stream().map(WorkListItem::sequence).toList());
      assertEquals(true, reported.assessment().workList().get(0).referral());
    }

    @Test
    void until_it_was_made_anew_with_effect() {
      CaseScenario anew =
          reported
              .by(PeopleFixtures.MANAGER)
              .does(
                  new ReviewEvent.ReviewOpened(
                      "r2", "rapid", "police", Map.of("summary", new Value.Text("A fall."))));
      assertEquals(List.of(), anew.assessment().workList());
      assertEquals(List.of(), anew.assessment().findings());
    }

    @Test
    void or_until_the_case_is_closed_as_a_mistake() {
      CaseScenario closed =
          reported
              .by(PeopleFixtures.MANAGER)
              .does(
                  new ReviewEvent.CaseVoided(
                      Optional.empty(), Map.of("reason", new Value.Text("Sent twice."))));
      assertEquals(List.of(), closed.assessment().workList());
    }
  }
}
