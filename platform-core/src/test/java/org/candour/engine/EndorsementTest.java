package org.candour.engine;

import static org.candour.engine.CaseScenario.answers;
import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.CaseScenario.decides;
import static org.candour.engine.CaseScenario.fullPanel;
import static org.candour.engine.TestDates.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.tasks.Task;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("An endorsement responds to a decision without owning it")
class EndorsementTest {
  private final CaseScenario decided = CaseScenario.referred().decided("review");

  @Test
  void has_nothing_to_answer_before_the_decision() {
    assertMessages(
        CaseScenario.referred()
            .by(PeopleFixtures.SCRUTINEER)
            .isRefused(answers("scrutiny", "agree")),
        "You cannot respond yet to “What happens next”: it has not been recorded.");
  }

  @Nested
  class Agreement {
    private final CaseScenario agreed =
        decided.by(PeopleFixtures.SCRUTINEER).does(answers("scrutiny", "agree"));

    @Test
    void is_given_once() {
      List<Reason> refused =
          agreed.by(PeopleFixtures.SCRUTINEER).isRefused(answers("scrutiny", "challenge"));

      assertMessages(refused, "“Scrutineer's answer” already has a response: Agrees.");
    }
  }

  @Nested
  class A_challenge {
    private final CaseScenario challenged =
        decided
            .on("Thu 12 Mar 2026 9:00")
            .by(PeopleFixtures.SCRUTINEER)
            .does(answers("scrutiny", "challenge"));

    @Test
    void is_corrected_only_by_who_made_it() {
      long sequence = challenged.caseFile().journal().size();
      assertMessages(
          challenged.by(PeopleFixtures.MANAGER).isRefused(CaseScenario.withdraws(sequence)),
          "Only the person who made this statement can correct it.");
      CaseScenario withdrawn =
          challenged.by(PeopleFixtures.SCRUTINEER).does(CaseScenario.withdraws(sequence));
      assertEquals(StepStatus.State.OPEN, withdrawn.step("scrutiny").state());
    }

    @Test
    void returns_the_decision_and_pauses_the_review() {
      assertEquals(StepStatus.State.RETURNED, challenged.step("what-next").state());
      assertEquals(Optional.of("Challenges"), challenged.step("scrutiny").outcomeLabel());
      assertEquals(
          List.of("“What happens next” comes first, and it was sent back for reconsideration."),
          challenged.step("commission").waitsFor().stream()
              .map(Reason::message)
              .filter(s -> s.startsWith("“What"))
              .toList());
    }

    @Test
    void is_not_followed_by_another_answer_before_there_is_a_new_decision() {
      List<Reason> refused =
          challenged.by(PeopleFixtures.SCRUTINEER).isRefused(answers("scrutiny", "agree"));

      assertEquals(
          Optional.of("You can respond again when there is a new decision."),
          refused.get(0).remedy());
    }

    @Test
    void has_a_target_for_its_answer_and_is_listed_as_challenged_before_and_after_it() {
      Task answer =
          new CaseTasks(challenged.caseFile(), challenged.assessment())
              .all().stream()
                  .filter(task -> task.kind() == Task.Kind.ANSWER_CHALLENGE)
                  .findFirst()
                  .orElseThrow();

      assertEquals(Optional.of(answer.timing().since().plusWeeks(2)), answer.lastDay());
      Instant target = answer.dueBefore().orElseThrow();
      for (Instant now : List.of(target.minusSeconds(1), target.plusSeconds(1))) {
        assertEquals(Optional.of(Task.Standing.CHALLENGED), answer.standing(now));
        assertFalse(answer.isOverdue(now));
      }
    }

    @Test
    void is_answered_before_a_new_decision_which_is_put_to_the_scrutineer_again() {
      assertEquals(
          List.of(
              "Answer the challenge from "
                  + challenged.step("scrutiny").step().owner().displayText()),
          new CaseTasks(challenged.caseFile(), challenged.assessment())
              .all().stream()
                  .filter(task -> task.kind() == Task.Kind.ANSWER_CHALLENGE)
                  .map(Task::name)
                  .toList());
      assertMessages(
          challenged.by(PeopleFixtures.MANAGER).isRefused(decides("nothing", fullPanel())),
          "A challenge from the scrutineer needs a response.");
      CaseScenario answered =
          challenged
              .challengeAnswered()
              .on("Mon 16 Mar 2026 9:00")
              .by(PeopleFixtures.MANAGER)
              .does(decides("nothing", fullPanel()));

      assertEquals(StepStatus.State.MET, answered.step("what-next").state());
      assertEquals(Optional.of("nothing"), answered.step("what-next").outcome());
      assertEquals(StepStatus.State.OPEN, answered.step("scrutiny").state());
      assertEquals(
          StepStatus.State.MET,
          answered
              .by(PeopleFixtures.SCRUTINEER)
              .does(answers("scrutiny", "agree"))
              .step("scrutiny")
              .state());
    }

    @Test
    void may_be_made_again_on_the_new_decision() {
      CaseScenario twice =
          challenged
              .challengeAnswered()
              .on("Mon 16 Mar 2026 9:00")
              .by(PeopleFixtures.MANAGER)
              .does(decides("review", fullPanel()))
              .by(PeopleFixtures.SCRUTINEER)
              .does(answers("scrutiny", "challenge"));

      assertEquals(StepStatus.State.RETURNED, twice.step("what-next").state());
    }
  }

  @Nested
  class An_external_endorser {
    private final CaseScenario agreed =
        decided.by(PeopleFixtures.SCRUTINEER).does(answers("scrutiny", "agree"));

    @Test
    void is_awaited_without_a_deadline() {
      assertEquals(List.of(), agreed.step("national").due());
      assertEquals(StepStatus.State.WAITS, agreed.step("commission").state());
    }

    @Test
    void answers_when_the_business_unit_reports_it() {
      CaseScenario accepted =
          agreed
              .on("Fri 20 Mar 2026 9:00")
              .by(PeopleFixtures.MANAGER)
              .reports(on("Thu 19 Mar 2026"), answers("national", "accepted"));

      assertEquals(Optional.of(on("Thu 19 Mar 2026")), accepted.step("national").met());
      assertEquals(StepStatus.State.OPEN, accepted.step("commission").state());
    }

    @Test
    void is_not_asked_before_the_scrutineer_agreed() {
      assertMessages(
          decided.by(PeopleFixtures.MANAGER).isRefused(answers("national", "accepted")),
          "“Scrutineer's answer” comes first, and it has not been recorded.");
    }
  }
}
