package org.candour.engine;

import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.CaseScenario.fact;
import static org.candour.engine.CaseScenario.yes;
import static org.candour.engine.TestDates.at;
import static org.candour.engine.TestDates.day;
import static org.candour.engine.TestDates.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ReviewEvent.CaseVoided;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseClosure;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.scrutiny.ReviewFiguresCalculator;
import org.candour.engine.scrutiny.SamplingFrame;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A case that was opened by mistake")
class OpenedByMistakeTest {
  private static final SamplingFrame MARCH =
      new SamplingFrame(day("Sun 1 Mar 2026"), day("Tue 31 Mar 2026"), Optional.empty());

  private final CaseScenario story = CaseScenario.referred().on("Tue 3 Mar 2026 9:00");
  private final CaseScenario closed =
      story.by(PeopleFixtures.MANAGER).does(mistake(Optional.of("NS-7")));

  private static CaseVoided mistake(Optional<String> instead) {
    return new CaseVoided(instead, Map.of("reason", new Value.Text("Sent twice.")));
  }

  private static boolean isDrawnFrom(CaseScenario story) {
    return MARCH.includes(story.caseFile(), PeopleFixtures.SCRUTINEER, story.now().instant());
  }

  @Nested
  class Is_closed {
    @Test
    void and_owes_nothing_more() {
      Assessment assessment = closed.about("Wed 1 Apr 2026 9:00");
      assertFalse(story.assessment().open().isEmpty());
      assertEquals(List.of(), assessment.open());
      assertEquals(List.of(), assessment.reviews().get(0).offers());
      assertEquals(StepStatus.State.NOT_ASKED, closed.step("request").state());
      assertEquals(
          Optional.of(
              new CaseClosure(
                  4, at("Tue 3 Mar 2026 9:00"), Optional.of("NS-7"), Optional.empty(), false)),
          assessment.mistake());
    }

    @Test
    void and_is_excluded_from_statistics_and_samples() {
      assertEquals(
          1, new ReviewFiguresCalculator(story.caseFile(), story.now().instant()).all().size());
      assertTrue(isDrawnFrom(story));
      assertEquals(
          List.of(), new ReviewFiguresCalculator(closed.caseFile(), closed.now().instant()).all());
      assertFalse(isDrawnFrom(closed));
    }

    @Test
    void with_what_was_done_in_it_still_in_its_record() {
      CaseScenario told = story.by(PeopleFixtures.DIRECTOR).does(CaseScenario.notified(yes()));
      CaseScenario after = told.by(PeopleFixtures.MANAGER).does(mistake(Optional.empty()));
      assertEquals(StepStatus.State.MET, after.step("notice").state());
      assertEquals(StepDeadline.State.MET, after.due("notice", "NS-H-01").state());
    }

    @Test
    void by_the_business_unit_alone() {
      assertMessages(
          story.by(PeopleFixtures.OFFICER).isRefused(mistake(Optional.empty())),
          "Only the business unit can close a case that was opened by mistake.");
    }

    @Test
    void now_with_a_reason_and_beside_another_case() {
      assertMessages(
          story
              .by(PeopleFixtures.MANAGER)
              .isRefusedToReport(
                  on("Mon 2 Mar 2026"), new CaseVoided(Optional.of("NS-1"), Map.of())),
          "Closing a case that was opened by mistake cannot be backdated.",
          "Enter how the case was opened by mistake.",
          "That is the reference of this case.");
    }

    @Test
    void past_a_decision_only_with_a_reason_of_its_own() {
      CaseScenario decided = CaseScenario.referred().decided("review").on("Thu 12 Mar 2026 9:00");
      List<Reason> refused =
          decided.by(PeopleFixtures.MANAGER).isRefused(mistake(Optional.empty()));
      assertMessages(
          refused,
          "“What happens next” was decided in this case on 11 March 2026 at 2pm:"
              + " “review”. Other people may be relying on that decision.");
      CaseScenario all =
          decided
              .because("The decision was recorded in the other case too.")
              .by(PeopleFixtures.MANAGER)
              .does(mistake(Optional.empty()));
      assertTrue(all.assessment().mistake().isPresent());
      assertEquals(1, all.flagged(EntryFlag.Kind.OVERRIDDEN).size());
    }
  }

  @Nested
  class Accepts {
    @Test
    void nothing_more() {
      List<String> why =
          List.of(
              "This case was closed on 3 March 2026 at 9am, because it was opened by"
                  + " mistake. The correct case is NS-7.");
      assertEquals(
          why,
          CaseScenario.messages(closed.by(PeopleFixtures.MANAGER).isRefused(fact("died", yes()))));
      assertEquals(
          why,
          CaseScenario.messages(
              closed.by(PeopleFixtures.MANAGER).isRefused(mistake(Optional.empty()))));
      assertEquals(
          why,
          CaseScenario.messages(
              closed
                  .by(PeopleFixtures.DIRECTOR)
                  .isRefused(
                      new ReviewEvent.ReviewOpened("r2", "forum-review", "council", Map.of()))));
    }

    @Test
    void corrections_and_access_requests() {
      closed.by(PeopleFixtures.MANAGER).does(CaseScenario.corrects(2, "abuse", CaseScenario.no()));
      JournalEvent asks =
          new AccessEvent.AccessRequested(
              PeopleFixtures.NURSE, Map.of("reason", new Value.Text("I referred the child too.")));
      assertEquals(
          1,
          AccessEngine.access(closed.by(PeopleFixtures.NURSE).does(asks).caseFile())
              .waiting()
              .size());
    }

    @Test
    void a_withdrawal_of_its_closure_and_then_continues_as_before() {
      CaseScenario again = closed.by(PeopleFixtures.MANAGER).does(CaseScenario.withdraws(4));
      assertEquals(Optional.empty(), again.assessment().mistake());
      assertEquals(story.assessment().open(), again.assessment().open());
      assertTrue(isDrawnFrom(again));
      again.by(PeopleFixtures.MANAGER).does(fact("died", yes()));
    }
  }

  @Test
  void as_a_duplicate_joins_another_only_by_the_unit_and_before_any_decision() {
    var takenOn = new ReviewEvent.ReferralTakenOn();
    assertMessages(
        story.by(PeopleFixtures.OFFICER).isRefused(takenOn),
        "Only the business unit can add a referral to a case.");
    assertMessages(
        CaseScenario.referred()
            .decided("review")
            .on("Thu 12 Mar 2026 9:00")
            .by(PeopleFixtures.MANAGER)
            .isRefused(takenOn),
        "The duplicate case has a decision, so it cannot be added to another case.");
    assertEquals(List.of(), story.by(PeopleFixtures.MANAGER).does(takenOn).assessment().open());
  }
}
