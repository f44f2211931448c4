package org.candour.engine;

import static org.candour.engine.CaseScenario.answers;
import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.CaseScenario.decides;
import static org.candour.engine.CaseScenario.disagree;
import static org.candour.engine.CaseScenario.fact;
import static org.candour.engine.CaseScenario.fullPanel;
import static org.candour.engine.CaseScenario.settles;
import static org.candour.engine.TestDates.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.StepStatus;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A disagreement on the panel is escalated, never outvoted")
class DisagreementTest {
  private final CaseScenario ready = CaseScenario.referred().returned().on("Wed 11 Mar 2026 14:00");

  @Nested
  class The_panel {

    @Test
    void no_longer_decides_after_escalation() {
      assertMessages(
          ready
              .by(PeopleFixtures.DIRECTOR)
              .does(disagree())
              .by(PeopleFixtures.MANAGER)
              .isRefused(decides("review", fullPanel())),
          "There was no agreement on “What happens next”, so it has been escalated to"
              + " the Chief Executive.");
    }
  }

  @Nested
  class It_is_escalated {
    @Test
    void once() {
      assertMessages(
          ready
              .by(PeopleFixtures.DIRECTOR)
              .does(disagree())
              .by(PeopleFixtures.NURSE)
              .isRefused(disagree()),
          "A disagreement on “What happens next” has already been recorded.");
    }

    @Test
    void only_when_there_is_something_to_decide() {
      assertMessages(
          CaseScenario.referred().by(PeopleFixtures.DIRECTOR).isRefused(disagree()),
          "“What happens next” is not awaiting a decision, so you cannot record a"
              + " disagreement.");
      assertEquals(
          1,
          CaseScenario.referred()
              .decided("review")
              .by(PeopleFixtures.DIRECTOR)
              .isRefused(disagree())
              .size());
    }

    @Test
    void recorded_by_those_who_decide_or_the_business_unit() {
      assertMessages(
          ready.by(PeopleFixtures.OFFICER).isRefused(disagree()),
          "A disagreement can only be recorded by the Review Panel or the business unit.");
    }

    @Test
    void also_after_a_challenge() {
      CaseScenario returned =
          CaseScenario.referred()
              .decided("review")
              .by(PeopleFixtures.SCRUTINEER)
              .does(answers("scrutiny", "challenge"))
              .challengeAnswered()
              .by(PeopleFixtures.DIRECTOR)
              .does(disagree());

      assertEquals(StepStatus.State.WITH_LADDER, returned.step("what-next").state());
      CaseScenario settled = returned.by(PeopleFixtures.CHIEF).does(settles("nothing"));
      assertEquals(StepStatus.State.MET, settled.step("what-next").state());
      assertEquals(StepStatus.State.OPEN, settled.step("scrutiny").state());
    }

    @Test
    void not_if_the_framework_has_no_escalation_path() {
      JournalEvent onMethod =
          new DecisionEvent.DisagreementRaised("r1", "method", Map.of(), Optional.empty());

      assertMessages(
          ready.by(PeopleFixtures.DIRECTOR).isRefused(onMethod),
          "The escalation route for “Method of the review” is not set in the policy.");
    }
  }

  @Nested
  class It_is_settled {
    private final CaseScenario up = ready.by(PeopleFixtures.DIRECTOR).does(disagree());

    @Test
    void by_the_level_that_applies_to_the_case_and_becomes_the_decision() {
      CaseScenario settled = up.by(PeopleFixtures.CHIEF).does(settles("review"));

      assertEquals(StepStatus.State.MET, settled.step("what-next").state());
      assertEquals(Optional.of("review"), settled.step("what-next").outcome());
      assertEquals(StepStatus.State.OPEN, settled.step("scrutiny").state());
      assertTrue(settled.last().verdict().criteria().containsKey("NS-E-02"));
    }

    @Test
    void not_while_the_applicable_level_is_unknown() {
      CaseScenario unknown = up.by(PeopleFixtures.MANAGER).does(fact("died", new Value.NotKnown()));

      assertMessages(
          unknown.by(PeopleFixtures.CHIEF).isRefused(settles("review")),
          "Who settles “What happens next” in this case depends on information that"
              + " has not been recorded.");
      assertEquals(
          Optional.of("Confirm the following in the case details: the child died."),
          unknown.by(PeopleFixtures.CHIEF).isRefused(settles("review")).get(0).remedy());
      assertFalse(unknown.offer(Offer.Act.SETTLE_DISAGREEMENT, "what-next").orElseThrow().open());
    }

    @Test
    void never_before_the_panel_disagreed() {
      List<Reason> refused = ready.by(PeopleFixtures.CHIEF).isRefused(settles("review"));

      assertMessages(
          refused,
          "No disagreement on “What happens next” has been recorded, so there is nothing to"
              + " settle.");
      assertEquals(
          Optional.of(
              "The decision goes to the Review Panel first. Record their disagreement"
                  + " before you escalate it."),
          refused.get(0).remedy());
    }

    @Test
    void with_every_reason_at_once_when_it_is_refused() {
      JournalEvent bare =
          new DecisionEvent.DisagreementSettled(
              "r1", "what-next", "exercise", Map.of(), Optional.empty(), Optional.empty());

      assertEquals(
          3,
          CaseScenario.referredAfterADeath()
              .returned()
              .by(PeopleFixtures.CHIEF)
              .isRefused(bare)
              .stream()
              .filter(r -> !r.message().contains("too early"))
              .filter(r -> r.kind() == Reason.Kind.RULE)
              .count());
    }

    @Test
    void elsewhere_past_the_panel_only_as_a_breach_without_effect() {
      CaseScenario skipped =
          ready.by(PeopleFixtures.MANAGER).reports(at("Wed 11 Mar 2026 13:00"), settles("review"));

      assertFalse(skipped.last().effective());
      assertEquals(StepStatus.State.OPEN, skipped.step("what-next").state());
      assertEquals(1, skipped.assessment().findings().size());
    }
  }
}
