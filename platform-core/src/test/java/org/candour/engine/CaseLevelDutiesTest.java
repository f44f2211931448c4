package org.candour.engine;

import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.RuleFixtures.yes;
import static org.candour.engine.TestDates.at;
import static org.candour.engine.TestDates.day;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.State;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("The case itself, whatever review follows,")
class CaseLevelDutiesTest {
  private final CaseScenario referred =
      CaseScenario.referred(
          CaseScenario.of(
              new FrameworkHistory(List.of(version(1, 2), version(2, 4))), "Mon 2 Mar 2026 9:00"),
          false);

  /** From the second version, the first notice has a longer deadline. */
  private static Framework version(int number, int days) {
    Step told =
        PathwayFixtures.duty(
                "told", "Council told", "NS-W-01", PathwayFixtures.MANAGER, Guards.none())
            .by(
                PathwayFixtures.within(
                    "NS-W-02", PathwayFixtures.elapsed(days), PathwayFixtures.REFERRAL))
            .step();
    Step death =
        PathwayFixtures.duty(
                "death",
                "Death notified",
                "NS-W-03",
                PathwayFixtures.DIRECTOR,
                Guards.of(Optional.of(yes("died", "the child died")), List.of()))
            .by(
                PathwayFixtures.within(
                    "NS-W-04", PathwayFixtures.elapsed(5), PathwayFixtures.AWARE))
            .step();
    Framework base = number == 1 ? Northshire.FIRST : Northshire.SECOND;
    return Northshire.withCaseDuties(base, told, death);
  }

  @Test
  void adds_no_full_stop_to_the_question_that_a_duty_waits_for() {
    var guard = Guards.of(Optional.of(yes("unasked", "Is it public?")), List.of());
    Step told =
        PathwayFixtures.duty("told", "Told", "NS-W-01", PathwayFixtures.MANAGER, guard).step();
    var history = new FrameworkHistory(List.of(Northshire.withCaseDuties(Northshire.FIRST, told)));
    CaseScenario story =
        CaseScenario.referred(CaseScenario.of(history, "Mon 2 Mar 2026 9:00"), false);

    String message = duty(story.assessment(), "told").waitsFor().get(0).message();
    assertTrue(message.endsWith("Is it public?"), message);
  }

  private static JournalEvent done(String duty) {
    return new ProgressEvent.StepDone(
        ReviewType.OF_CASE, duty, Optional.empty(), Optional.empty(), Map.of());
  }

  private static StepStatus duty(Assessment assessment, String id) {
    return assessment.caseDuties().orElseThrow().step(id).orElseThrow();
  }

  private static StepDeadline due(Assessment assessment, String id) {
    return duty(assessment, id).due().get(0);
  }

  private static CaseScenario second(CaseScenario story, String on) {
    return story
        .on(on)
        .by(PeopleFixtures.DIRECTOR)
        .does(new ReviewEvent.ReviewOpened("r2", "forum-review", "council", Map.of()));
  }

  @Nested
  class Owes {

    @Test
    void nothing_again_when_another_review_begins() {
      CaseScenario told = referred.by(PeopleFixtures.MANAGER).does(done("told"));
      Assessment assessment = second(told, "Wed 3 Jun 2026 9:00").assessment();
      assertEquals(2, assessment.reviews().size());
      assertEquals(State.MET, duty(assessment, "told").state());
      assertEquals(StepDeadline.State.MET, due(assessment, "told").state());
    }

    @Test
    void the_duties_of_the_version_it_was_opened_under() {
      Assessment assessment = second(referred, "Wed 3 Jun 2026 9:00").assessment();
      assertEquals(2, assessment.review("r2").orElseThrow().version());
      assertEquals(1, assessment.caseDuties().orElseThrow().version());
      assertEquals(Optional.of(day("Wed 4 Mar 2026")), due(assessment, "told").day());
    }

    @Test
    void what_follows_a_correction_of_its_first_referral() {
      CaseScenario late =
          referred
              .on("Tue 3 Mar 2026 9:00")
              .by(PeopleFixtures.MANAGER)
              .does(
                  CaseScenario.corrects(
                      3,
                      CorrectionEvent.Corrected.HAPPENED,
                      new Value.Moment(at("Sat 28 Feb 2026 9:00"))));
      assertEquals(Optional.of(day("Tue 3 Mar 2026")), due(late.assessment(), "told").day());
    }

    @Test
    void nothing_where_its_framework_says_nothing() {
      assertEquals(Optional.empty(), CaseScenario.referred().assessment().caseDuties());
    }
  }

  @Nested
  class Accepts {

    @Test
    void a_planned_date_for_a_duty() {
      CaseScenario planned =
          referred
              .by(PeopleFixtures.MANAGER)
              .does(
                  new ProgressEvent.StepDatePlanned(
                      ReviewType.OF_CASE, "told", new OnDate(day("Tue 3 Mar 2026"))));
      assertEquals(
          Optional.of(new OnDate(day("Tue 3 Mar 2026"))),
          duty(planned.assessment(), "told").planned());
    }

    @Test
    void no_duty_before_its_own_referral_once_it_is_done() {
      CaseScenario told =
          referred.on("Tue 3 Mar 2026 9:00").by(PeopleFixtures.MANAGER).does(done("told"));
      assertTrue(
          CaseScenario.messages(
                  told.on("Thu 5 Mar 2026 9:00")
                      .by(PeopleFixtures.MANAGER)
                      .isRefused(
                          CaseScenario.corrects(
                              3,
                              CorrectionEvent.Corrected.HAPPENED,
                              new Value.Moment(at("Wed 4 Mar 2026 9:00")))))
              .get(0)
              .startsWith("The referral cannot be after “Council told”"));
    }

    @Test
    void it_offers_what_can_be_done() {
      assertEquals(
          List.of(Offer.Act.DO),
          referred.assessment().caseDuties().orElseThrow().offers().stream()
              .map(Offer::act)
              .toList());
    }
  }

  @Nested
  class Refuses {

    @Test
    void a_duty_that_is_not_asked_for() {
      assertTrue(
          CaseScenario.messages(referred.by(PeopleFixtures.DIRECTOR).isRefused(done("death")))
              .get(0)
              .contains("does not apply to this case"));
    }

    @Test
    void a_step_of_a_review() {
      assertEquals(
          Optional.of(
              "Select one of the case’s own tasks, or select the review that it belongs to."),
          referred.by(PeopleFixtures.MANAGER).isRefused(done("request")).get(0).remedy());
    }

    @Test
    void to_name_agencies() {
      assertMessages(
          referred
              .by(PeopleFixtures.MANAGER)
              .isRefused(new AgencyEvent.AgenciesNamed(ReviewType.OF_CASE, Set.of("council"))),
          "Select the review that the agencies are being added to.");
    }

    @Test
    void a_duty_where_its_framework_says_nothing() {
      assertMessages(
          CaseScenario.referred().by(PeopleFixtures.MANAGER).isRefused(done("told")),
          "The policy has no tasks that belong to the case as a whole.");
    }
  }
}
