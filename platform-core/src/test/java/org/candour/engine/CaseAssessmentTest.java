package org.candour.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.engine.CaseScenario.answers;
import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.CaseScenario.fact;
import static org.candour.engine.CaseScenario.notified;
import static org.candour.engine.CaseScenario.returns;
import static org.candour.engine.CaseScenario.yes;
import static org.candour.engine.TestDates.at;
import static org.candour.engine.TestDates.on;
import static org.candour.engine.assessment.StepStatus.State.MET;
import static org.candour.engine.assessment.StepStatus.State.OPEN;
import static org.candour.engine.assessment.StepStatus.State.WAITS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Finding;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AgencyEvent;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("The status of a case")
class CaseAssessmentTest {

  @Test
  void before_anything_was_recorded_there_is_nothing_to_say() {
    Assessment assessment = CaseScenario.blank("Mon 2 Mar 2026 9:00").assessment();

    assertEquals(Optional.empty(), assessment.reference());
    assertEquals(List.of(), assessment.reviews());
    assertEquals(List.of(), assessment.open());
  }

  @Test
  void a_referral_opens_a_review_under_the_version_in_force_that_day() {
    ReviewStatus march = CaseScenario.referred().assessment().review("r1").orElseThrow();
    ReviewStatus june =
        CaseScenario.referred(CaseScenario.blank("Tue 2 Jun 2026 9:00"), false)
            .assessment()
            .review("r1")
            .orElseThrow();

    assertEquals(1, march.version());
    assertEquals(2, june.version());
    assertEquals(at("Mon 2 Mar 2026 9:00"), march.opened());
    assertEquals("police", march.agency());
  }

  @Test
  void each_test_is_evaluated_per_sub_condition_and_decides_nothing() {
    ReviewStatus review = CaseScenario.referred().assessment().review("r1").orElseThrow();

    assertEquals(Answer.YES, review.tests().get(0).finding().answer());
    assertEquals(
        List.of("abuse is known or suspected"),
        review.tests().get(0).finding().because(Answer.YES));
    assertEquals(
        List.of(Answer.NO, Answer.YES),
        review.tests().get(0).finding().parts().stream().map(Finding::answer).toList());
  }

  @Nested
  class A_step {
    @Test
    void waits_until_the_step_before_it_was_done() {
      StepStatus returns = CaseScenario.referred().step("returns");

      assertEquals(WAITS, returns.state());
      assertMessages(
          returns.waitsFor(), "“Ask the agencies” comes first, and it has not been recorded.");
    }

    @Test
    void is_met_once_it_was_done_and_says_when_and_by_which_entry() {
      CaseScenario story =
          CaseScenario.referred().by(PeopleFixtures.DIRECTOR).does(notified(yes()));

      StepStatus notice = story.step("notice");
      assertEquals(MET, notice.state());
      assertEquals(Optional.of(at("Mon 2 Mar 2026 9:00")), notice.met());
      assertEquals(Optional.of(4L), notice.sequence());
      assertEquals(Optional.of("Done"), notice.outcomeLabel());
    }

    @Test
    void waits_while_it_is_not_known_whether_it_is_asked_for() {
      CaseScenario story =
          CaseScenario.referred()
              .by(PeopleFixtures.MANAGER)
              .does(fact("died", new Value.NotKnown()));

      assertEquals(WAITS, story.step("family").state());
      assertMessages(
          story.step("family").waitsFor(),
          "More information is needed to tell whether “Tell the family” applies to"
              + " this case. Confirm the following: the child died.");
    }
  }

  @Nested
  class A_duty_of_each_agency {
    @Test
    void is_owed_jointly_until_an_agency_is_named() {
      CaseScenario story = CaseScenario.referred();
      assertEquals("each agency involved", story.due("returns", "NS-H-03").responsiblePartyName());
    }

    @Test
    void is_met_on_the_day_of_the_last_answer_in_whatever_order_they_were_typed_up() {
      CaseScenario story =
          CaseScenario.referred()
              .asked()
              .on("Mon 9 Mar 2026 9:00")
              .by(PeopleFixtures.MANAGER)
              .reports(on("Fri 6 Mar 2026"), returns("council"))
              .by(PeopleFixtures.MANAGER)
              .reports(on("Thu 5 Mar 2026"), returns("police"))
              .by(PeopleFixtures.MANAGER)
              .reports(on("Wed 4 Mar 2026"), returns("icb"));

      assertEquals(Optional.of(on("Fri 6 Mar 2026")), story.step("returns").met());
    }

    @Test
    void opens_again_when_another_agency_is_named() {
      CaseScenario story =
          CaseScenario.referred()
              .returned()
              .by(PeopleFixtures.MANAGER)
              .does(new AgencyEvent.AgenciesNamed("r1", Set.of("schools")));

      assertEquals(OPEN, story.step("returns").state());
      assertEquals("Northshire Schools", story.due("returns", "NS-H-03").responsiblePartyName());
    }
  }

  @Nested
  class Bitemporally {
    private final CaseScenario story =
        CaseScenario.referred()
            .on("Wed 4 Mar 2026 9:00")
            .by(PeopleFixtures.DIRECTOR)
            .does(notified(yes()));

    @Test
    void as_known_earlier_it_does_not_see_what_was_recorded_since() {
      assertEquals(MET, CaseScenario.step(story.assessment(), "notice").state());
      assertEquals(
          OPEN, CaseScenario.step(story.asKnownAt("Tue 3 Mar 2026 9:00"), "notice").state());
    }
  }

  @Nested
  class What_may_be_done_next {
    @Test
    void is_offered_with_every_reason_against_it() {
      Offer decide =
          CaseScenario.referredAfterADeath().offer(Offer.Act.DECIDE, "what-next").orElseThrow();

      assertFalse(decide.open());
      assertMessages(
          decide.refused(),
          "“Return what you hold” comes first, and it has not been recorded.",
          "2 March 2026 at 9am is too early for “What happens next”. The earliest date"
              + " is 5 March 2026.");
      assertMessages(
          decide.options().get(1).refused(),
          "“Learning exercise” cannot be chosen in this case, because the following"
              + " does not apply: the child is alive.");
      assertEquals("reasons", decide.questions().get(0).field().id());
    }

    @Test
    void is_not_offered_when_it_was_done_or_is_not_asked_for() {
      CaseScenario story =
          CaseScenario.referred().by(PeopleFixtures.DIRECTOR).does(notified(yes()));

      assertTrue(story.offer(Offer.Act.DO, "notice").isEmpty());
      assertTrue(story.offer(Offer.Act.DO, "family").isEmpty());
      assertTrue(story.offer(Offer.Act.DO, "log").isPresent());
    }

    @Test
    void after_a_challenge_is_to_answer_it_with_a_new_decision() {
      CaseScenario story =
          CaseScenario.referred()
              .decided("review")
              .by(PeopleFixtures.SCRUTINEER)
              .does(answers("scrutiny", "challenge"));

      assertEquals(
          "What happens next: reconsider in response to “Challenges” (Scrutineer's answer)",
          story.offer(Offer.Act.DECIDE, "what-next").orElseThrow().label());
      assertTrue(story.offer(Offer.Act.ENDORSE, "scrutiny").isEmpty());
    }

    @Test
    void a_meeting_may_be_planned_however_early_it_is() {
      Offer offer =
          CaseScenario.referred().asked().offer(Offer.Act.PLAN_MEETING, "what-next").orElseThrow();

      assertThat(offer.refused()).isEmpty();
    }

    @Test
    void a_date_that_may_be_changed_is_offered_by_its_rule() {
      Offer extend = CaseScenario.referred().offer(Offer.Act.EXTEND, "returns").orElseThrow();

      assertEquals("NS-H-03", extend.options().get(0).id());
    }
  }
}
