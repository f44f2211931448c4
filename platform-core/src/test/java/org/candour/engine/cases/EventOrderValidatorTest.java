package org.candour.engine.cases;

import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.CaseScenario.corrects;
import static org.candour.engine.CaseScenario.decides;
import static org.candour.engine.CaseScenario.fullPanel;
import static org.candour.engine.TestDates.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.engine.CaseScenario;
import org.candour.engine.PeopleFixtures;
import org.candour.engine.validation.Ruling;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("An event cannot precede an event it depends on")
class EventOrderValidatorTest {
  private final CaseScenario returned =
      CaseScenario.referred().returned().on("Wed 11 Mar 2026 14:00");
  private final CaseScenario decided = CaseScenario.referred().decided("review");

  @Nested
  class A_report {
    @Test
    void of_a_decision_before_the_referral_is_refused() {
      assertMessages(
          returned
              .by(PeopleFixtures.MANAGER)
              .isRefusedToReport(at("Fri 27 Feb 2026 14:00"), decides("review", fullPanel())),
          "“What happens next” cannot be before the referral, which was on 2 March"
              + " 2026 at 9am. You entered 27 February 2026 at 2pm.");
    }

    @Test
    void of_an_answer_before_the_decision_that_it_answers_is_refused() {
      assertTrue(
          CaseScenario.messages(
                  decided
                      .by(PeopleFixtures.MANAGER)
                      .isRefusedToReport(
                          at("Tue 10 Mar 2026 9:00"), CaseScenario.answers("scrutiny", "agree")))
              .get(0)
              .contains("cannot be before “What happens next”"));
    }

    @Test
    void of_a_duty_that_can_be_owed_before_a_referral_is_accepted() {
      assertTrue(
          returned
              .by(PeopleFixtures.MANAGER)
              .reports(at("Fri 27 Feb 2026 14:00"), CaseScenario.notified(CaseScenario.yes()))
              .last()
              .effective());
    }
  }

  @Nested
  class A_meeting {
    private boolean listed(String startsAt) {
      JournalEvent planned =
          new ProgressEvent.DecisionScheduled(
              "r1", "what-next", "panel", "m1", "i1", at(startsAt), Map.of());
      return returned.by(PeopleFixtures.MANAGER).ask(EntryBasis.ACT, returned.now(), planned)
          instanceof Ruling.Admitted;
    }

    @Test
    void may_begin_before_a_prerequisite_on_the_same_day() {
      assertTrue(listed("Thu 5 Mar 2026 8:00"));
    }

    @Test
    void cannot_be_the_day_before_its_prerequisite() {
      assertFalse(listed("Wed 4 Mar 2026 8:00"));
    }
  }

  @Nested
  class A_correction {
    private List<String> refused(CaseScenario story, long sequence, String time) {
      Value when = new Value.Moment(at(time));
      return CaseScenario.messages(
          story.by(PeopleFixtures.MANAGER).isRefused(corrects(sequence, Corrected.HAPPENED, when)));
    }

    @Test
    void cannot_move_an_event_before_its_prerequisite() {
      assertEquals(
          List.of(
              "“What happens next” cannot be before the referral, which was on 2 March"
                  + " 2026 at 9am. You entered 1 January 1901 at 9am."),
          refused(
              decided, decided.step("what-next").sequence().orElseThrow(), "Tue 1 Jan 1901 9:00"));
    }

    @Test
    void cannot_move_a_referral_after_a_dependent_event() {
      CaseScenario later = decided.on("Mon 16 Mar 2026 9:00");
      assertEquals(1, refused(later, 3, "Thu 12 Mar 2026 9:00").size());
      assertTrue(
          refused(later, 3, "Thu 12 Mar 2026 9:00")
              .get(0)
              .startsWith("The referral cannot be after “"));
    }
  }
}
