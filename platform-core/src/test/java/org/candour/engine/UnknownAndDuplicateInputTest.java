package org.candour.engine;

import static org.candour.engine.CaseScenario.answers;
import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.CaseScenario.decides;
import static org.candour.engine.CaseScenario.done;
import static org.candour.engine.CaseScenario.fact;
import static org.candour.engine.CaseScenario.fullPanel;
import static org.candour.engine.CaseScenario.no;
import static org.candour.engine.CaseScenario.notified;
import static org.candour.engine.CaseScenario.returns;
import static org.candour.engine.CaseScenario.yes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.rule.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("Unknown or duplicate input is refused and named in the message")
class UnknownAndDuplicateInputTest {
  private final CaseScenario story = CaseScenario.referred();

  @Nested
  class Unknown {
    @Test
    void is_a_review_that_the_case_does_not_have() {
      JournalEvent elsewhere =
          new ProgressEvent.StepDone("r9", "notice", Optional.empty(), Optional.empty(), Map.of());

      assertMessages(
          story.by(PeopleFixtures.DIRECTOR).isRefused(elsewhere),
          "That review is not part of this case.");
    }

    @Test
    void is_a_step_and_the_nearest_one_is_named() {
      assertMessages(
          story.by(PeopleFixtures.DIRECTOR).isRefused(done("notices")),
          "The policy has no step called “notices”. Did you mean “notice”?");
    }

    @Test
    void is_a_step_far_from_every_other_and_then_none_is_named() {
      assertMessages(
          story.by(PeopleFixtures.DIRECTOR).isRefused(done("xyz")),
          "The policy has no step called “xyz”.");
    }

    @Test
    void is_not_a_step_that_is_something_else() {
      assertMessages(
          story.by(PeopleFixtures.DIRECTOR).isRefused(done("what-next")),
          "“What happens next” is not a task.");
      assertMessages(
          story.by(PeopleFixtures.SCRUTINEER).isRefused(answers("notice", "agree")),
          "“Notify the national panel” is not a response to a decision.");
    }

    @Test
    void is_an_option() {
      CaseScenario ready = CaseScenario.referred().returned().on("Wed 11 Mar 2026 14:00");

      assertMessages(
          ready.by(PeopleFixtures.MANAGER).isRefused(decides("revue", fullPanel())),
          "“What happens next” does not have that option. Select one of: “review”,"
              + " Learning exercise, “nothing”.");
    }

    @Test
    void is_an_outcome_of_an_endorsement() {
      assertMessages(
          CaseScenario.referred()
              .decided("review")
              .by(PeopleFixtures.SCRUTINEER)
              .isRefused(answers("scrutiny", "perhaps")),
          "Select one of: Agrees, Challenges.");
    }

    @Test
    void is_an_answer_to_a_duty() {
      assertMessages(
          CaseScenario.referred()
              .asked()
              .by(PeopleFixtures.OFFICER)
              .isRefused(returns("police", "later")),
          "Select one of: return, nothing held, not involved.");
      assertMessages(
          story
              .by(PeopleFixtures.OFFICER)
              .isRefused(
                  new ProgressEvent.StepDone(
                      "r1", "log", Optional.empty(), Optional.of("sent"), Map.of())),
          "“Send the incident log” has no options to select.");
    }

    @Test
    void is_a_fact_and_the_nearest_one_is_named() {
      assertMessages(
          story.by(PeopleFixtures.MANAGER).isRefused(fact("dyed", no())),
          "The policy has no fact called “dyed”. Did you mean “died”?");
    }

    @Test
    void is_every_one_of_several_facts_at_once() {
      assertEquals(
          2,
          story
              .by(PeopleFixtures.MANAGER)
              .isRefused(new ReviewEvent.FactsRecorded(Map.of("dyed", no(), "abused", no())))
              .size());
    }

    @Test
    void is_an_agency_that_is_named_or_answers() {
      assertMessages(
          story
              .by(PeopleFixtures.MANAGER)
              .isRefused(new AgencyEvent.AgenciesNamed("r1", Set.of("fire"))),
          "The policy has no agency called “fire”.");
      assertMessages(
          CaseScenario.referred().asked().by(PeopleFixtures.OFFICER).isRefused(returns("fire")),
          "The policy has no agency called “fire”.");
    }

    @Test
    void is_a_question_that_is_not_asked_here() {
      JournalEvent extra =
          new ProgressEvent.StepDone(
              "r1",
              "notice",
              Optional.empty(),
              Optional.empty(),
              Map.of("checked", yes(), "chequed", yes()));

      assertMessages(
          story.by(PeopleFixtures.DIRECTOR).isRefused(extra),
          "This form has no question called “chequed”. Did you mean “checked”?");
    }

    @Test
    void is_what_belongs_in_the_journal_of_a_body() {
      assertMessages(
          story
              .by(PeopleFixtures.MANAGER)
              .isRefused(
                  new MeetingEvent.MeetingCalled(
                      "m1", TestDates.on("Mon 2 Mar 2026"), MeetingMode.IN_ROOM)),
          "This must be recorded against a group or meeting, not a case.");
    }
  }

  @Nested
  class Missing {
    @Test
    void is_an_answer_that_a_rule_asks_for() {
      List<Reason> refused = story.by(PeopleFixtures.DIRECTOR).isRefused(done("notice"));

      assertMessages(refused, "“Every agency was asked” has no answer.");
      assertEquals(Optional.of("checked"), refused.get(0).field());
    }

    @Test
    void is_the_answer_that_lets_the_act_through() {
      List<Reason> refused = story.by(PeopleFixtures.DIRECTOR).isRefused(notified(no()));

      assertMessages(
          refused, "“Every agency was asked” has the answer no. Every agency is asked first.");
      assertEquals(
          Optional.of("Change your answer once this requirement is met."), refused.get(0).remedy());
    }

    @Test
    void is_the_agency_whose_answer_it_is() {
      JournalEvent nobodys =
          new ProgressEvent.StepDone(
              "r1", "returns", Optional.empty(), Optional.of("return"), Map.of());

      assertMessages(
          CaseScenario.referred().asked().by(PeopleFixtures.OFFICER).isRefused(nobodys),
          "Select the agency that this is from.");
    }

    @Test
    void is_any_agency_to_be_asked() {
      assertMessages(
          story.by(PeopleFixtures.MANAGER).isRefused(new AgencyEvent.AgenciesNamed("r1", Set.of())),
          "Select at least one agency.");
    }
  }

  @Nested
  class Recorded_already {
    @Test
    void is_a_duty_that_was_done() {
      CaseScenario story =
          CaseScenario.referred().by(PeopleFixtures.DIRECTOR).does(notified(yes()));
      List<Reason> refused = story.by(PeopleFixtures.DIRECTOR).isRefused(notified(yes()));

      assertMessages(refused, "“Notify the national panel” has already been recorded.");
      assertEquals(
          Optional.of("If the record is wrong, correct that entry."), refused.get(0).remedy());
    }

    @Test
    void is_the_answer_of_an_agency() {
      CaseScenario caseScenario =
          CaseScenario.referred().asked().by(PeopleFixtures.OFFICER).does(returns("police"));

      assertMessages(
          caseScenario.by(PeopleFixtures.OFFICER).isRefused(returns("police", "nothing-held")),
          "“Return what you hold” has already been recorded.");
    }

    @Test
    void is_a_decision() {
      assertMessages(
          CaseScenario.referred()
              .decided("review")
              .by(PeopleFixtures.MANAGER)
              .isRefused(decides("nothing", fullPanel())),
          "“What happens next” has already been decided: “review”.");
    }
  }

  @Nested
  class A_duty_that_is_not_answered_agency_by_agency {
    private final JournalEvent log =
        new ProgressEvent.StepDone("r1", "log", Optional.of("police"), Optional.empty(), Map.of());

    @Test
    void is_not_recorded_for_one() {
      assertMessages(
          story.by(PeopleFixtures.OFFICER).isRefused(log),
          "“Send the incident log” is not completed separately by each agency.");
    }

    @Test
    void is_not_recorded_twice_by_naming_one() {
      CaseScenario done = CaseScenario.referred().by(PeopleFixtures.OFFICER).does(done("log"));
      assertMessages(
          done.by(PeopleFixtures.OFFICER).isRefused(log),
          "“Send the incident log” has already been recorded.",
          "“Send the incident log” is not completed separately by each agency.");
    }
  }

  @Nested
  class An_agency_that_was_not_asked {
    @Test
    void does_not_answer() {
      List<Reason> refused =
          CaseScenario.referred().asked().by(PeopleFixtures.HEAD).isRefused(returns("schools"));

      assertMessages(refused, "Northshire Schools has not been asked for a return in this review.");
      assertEquals(Optional.of("Add the agency to the review first."), refused.get(0).remedy());
    }
  }
}
