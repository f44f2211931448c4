package org.candour.engine;

import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.CaseScenario.decides;
import static org.candour.engine.CaseScenario.fullPanel;
import static org.candour.engine.CaseScenario.panel;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.journal.CorrectionEvent.MeetingRecordAnswered;
import org.candour.domain.journal.CorrectionEvent.MeetingRecordAnswered.Answer;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.StepStatus.State;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The council's director chairs the panel, and the nurse from health is a member. */
@DisplayName("Recording a decision is separate from making it")
class MeetingRecordConfirmationTest {
  private final CaseScenario ready = CaseScenario.referred().returned().on("Wed 11 Mar 2026 14:00");
  private final CaseScenario byANurse =
      ready.by(PeopleFixtures.NURSE).does(decides("review", fullPanel()));
  private final long sequence = byANurse.last().sequence();

  private JournalEvent says(Answer answer) {
    return new MeetingRecordAnswered(sequence, answer, Map.of());
  }

  private boolean asked(CaseScenario story) {
    return PeopleEngine.unconfirmedAttendances(story.caseFile().journal()).stream()
        .anyMatch(unconfirmedAttendance -> unconfirmedAttendance.sequence() == sequence);
  }

  private static List<String> findings(CaseScenario story) {
    return story.assessment().findings().stream().map(f -> f.reason().message()).toList();
  }

  @Nested
  class A_decision_recorded_by_a_member {
    @Test
    void is_shown_as_awaiting_confirmation() {
      assertFalse(byANurse.last().effective());
      assertEquals(State.OPEN, byANurse.step("what-next").state());
      assertEquals(
          List.of(
              "A member recorded this meeting’s decision. It takes effect when the"
                  + " meeting’s chair or the business unit confirms it."),
          findings(byANurse));
    }

    @Test
    void counts_from_the_day_of_the_meeting_once_it_is_confirmed() {
      for (var person : List.of(PeopleFixtures.DIRECTOR, PeopleFixtures.MANAGER)) {
        CaseScenario confirmed =
            byANurse.on("Fri 13 Mar 2026 9:00").by(person).does(says(Answer.CONFIRMED));

        assertEquals(State.MET, confirmed.step("what-next").state());
        assertEquals(Optional.of(sequence), confirmed.step("what-next").sequence());
        assertEquals(
            TestDates.day("Wed 11 Mar 2026"),
            confirmed.step("what-next").met().orElseThrow().day());
        assertEquals(List.of(), findings(confirmed));
      }
    }

    @Test
    void cannot_be_confirmed_by_its_recorder_or_another_member() {
      assertMessages(
          byANurse.by(PeopleFixtures.NURSE).isRefused(says(Answer.CONFIRMED)),
          "You recorded this, so another person must confirm it.");
      assertMessages(
          byANurse.by(PeopleFixtures.INSPECTOR).isRefused(says(Answer.CONFIRMED)),
          "Only the meeting’s chair or the business unit can confirm this.");
    }

    @Test
    void is_shown_with_the_responses_of_others() {
      CaseScenario denied = byANurse.by(PeopleFixtures.INSPECTOR).does(says(Answer.NOT_THERE));

      assertEquals(2, findings(denied).size());
      assertTrue(findings(denied).get(1).endsWith("that they did not attend."));
    }

    @Test
    void is_confirmed_with_a_note_of_a_challenge_that_is_open() {
      CaseScenario challenged =
          byANurse.by(PeopleFixtures.SCRUTINEER).does(CaseScenario.challenge());
      CaseScenario confirmed = challenged.by(PeopleFixtures.MANAGER).does(says(Answer.CONFIRMED));

      assertTrue(
          confirmed
              .flagged(EntryFlag.Kind.NOTE)
              .contains("A scrutineer’s challenge was still unanswered when this was confirmed."));
    }

    @Test
    void waits_again_once_its_confirmation_is_withdrawn() {
      CaseScenario confirmed = byANurse.by(PeopleFixtures.MANAGER).does(says(Answer.CONFIRMED));
      CaseScenario again =
          confirmed
              .by(PeopleFixtures.MANAGER)
              .does(CaseScenario.withdraws(confirmed.last().sequence()));

      assertEquals(State.OPEN, again.step("what-next").state());
      again.by(PeopleFixtures.DIRECTOR).does(says(Answer.CONFIRMED));
    }

    @Test
    void is_confirmed_once() {
      CaseScenario confirmed = byANurse.by(PeopleFixtures.DIRECTOR).does(says(Answer.CONFIRMED));

      assertMessages(
          confirmed.by(PeopleFixtures.MANAGER).isRefused(says(Answer.CONFIRMED)),
          "This has already taken effect.");
    }

    @Test
    void is_not_confirmed_where_the_meeting_turned_out_not_quorate() {
      CaseScenario corrected =
          byANurse
              .by(PeopleFixtures.MANAGER)
              .does(
                  new DecisionEvent.AttendanceCorrected(
                      "r1",
                      "what-next",
                      fullPanel().body(),
                      fullPanel().meeting(),
                      fullPanel().item(),
                      panel(PeopleFixtures.DIRECTOR, PeopleFixtures.NURSE)));

      List<Reason> refused = corrected.by(PeopleFixtures.MANAGER).isRefused(says(Answer.CONFIRMED));

      assertTrue(
          refused.get(0).message().contains("Not quorate"),
          () -> CaseScenario.messages(refused) + "");
    }

    @Test
    void is_not_confirmed_once_it_was_decided_otherwise() {
      CaseScenario otherwise =
          byANurse.by(PeopleFixtures.MANAGER).does(decides("exercise", fullPanel()));

      assertEquals(List.of(), findings(otherwise));
      assertTrue(asked(byANurse) && !asked(otherwise));
      assertTrue(
          CaseScenario.messages(
                  otherwise.by(PeopleFixtures.DIRECTOR).isRefused(says(Answer.CONFIRMED)))
              .get(0)
              .startsWith("“What happens next” has already been decided"));
    }
  }

  @Nested
  class A_person_recorded_as_present {
    private final CaseScenario decided =
        ready.by(PeopleFixtures.MANAGER).does(decides("review", fullPanel()));

    @Test
    void may_deny_attending_and_that_is_shown_with_the_decision() {
      CaseScenario disputed = decided.by(PeopleFixtures.INSPECTOR).does(says(Answer.NOT_THERE));

      assertEquals(State.MET, disputed.step("what-next").state());
      assertEquals(
          List.of("One person recorded as attending this meeting says that they did not attend."),
          findings(disputed));
      assertEquals(
          List.of(), findings(disputed.by(PeopleFixtures.INSPECTOR).does(says(Answer.RIGHT))));
    }

    @Test
    void is_the_only_one_who_may_deny_it() {
      assertMessages(
          decided.by(PeopleFixtures.HEAD).isRefused(says(Answer.VOTED_OTHERWISE)),
          "You are not recorded as attending that meeting.");
      assertMessages(
          decided
              .by(PeopleFixtures.INSPECTOR)
              .does(says(Answer.NOT_THERE))
              .by(PeopleFixtures.MANAGER)
              .isRefused(CaseScenario.withdraws(sequence + 1)),
          "Only the person who made this statement can correct it.");
    }
  }
}
