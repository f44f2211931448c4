package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.paths.CaseDriver.REVIEW;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.ActionPlanEvent.RecommendationAnswered;
import org.candour.domain.journal.ActionPlanEvent.RecommendationAnswered.Response;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.ProposalEvent.ActionProposed;
import org.candour.domain.journal.ProposalEvent.RecommendationProposed;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.summary.CaseSummariser;
import org.candour.engine.summary.RecommendationSummary;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Rewording an adopted recommendation")
class RewordingTest {
  private static final String FIRST = "recommendation-1";
  private static final String SECOND = "recommendation-2";
  private static final String THIRD = "recommendation-3";
  private static final LocalDate DUE = LocalDate.of(2026, 9, 1);
  private static final Map<String, Value> ACTION =
      Map.of(
          ActionAgreed.TEXT,
          new Value.Text("Run a course."),
          ActionAgreed.MEASURE,
          new Value.Text("40 trained."));

  private final CaseDriver driver = ListsCase.decided("review");

  @BeforeEach
  void adopt() {
    driver.does(recommended(FIRST));
  }

  private static JournalEvent recommended(String id) {
    return new Recommended(
        id, REVIEW, Optional.empty(), Map.of(Recommended.TEXT, new Value.Text("Train.")));
  }

  private static JournalEvent action(String id, String recommendation) {
    return new ActionAgreed(
        id,
        REVIEW,
        Optional.empty(),
        Optional.of(recommendation),
        "force",
        Optional.empty(),
        DUE,
        ACTION);
  }

  private static JournalEvent response(String id, Response response, Optional<String> by) {
    return new RecommendationAnswered(
        id, response, by, Map.of(RecommendationAnswered.REASON, new Value.Text("Invented.")));
  }

  private PlanProposals proposals() {
    return PlanProposals.in(driver.journal());
  }

  private void propose(String id) {
    driver
        .by("manager")
        .does(
            new RecommendationProposed(
                "proposal-" + proposals().nextNumber(),
                REVIEW,
                Optional.of(id),
                Map.of(Recommended.TEXT, new Value.Text("Train all staff."))));
  }

  private void agreePlan() {
    driver.by("director").does(driver.decides("plan", "agreed", Map.of()));
    driver.by("manager");
  }

  /** Stores an adoption, as a sign-off that comes before the plan would. */
  private void reword(String id) {
    propose(id);
    proposals().adoption(any -> true, Optional.empty()).forEach(driver::storedWithGaps);
  }

  private ActionPlan plan() {
    return driver.assessment().plan();
  }

  @Test
  void keeps_its_agreed_and_proposed_actions_so_that_the_plan_can_be_agreed() {
    driver.does(action("action-1", FIRST));
    driver.does(
        new ActionProposed(
            "proposal-1", REVIEW, Optional.of(FIRST), "force", Optional.empty(), DUE, ACTION));
    propose(FIRST);
    assertThat(plan().actionsFor(Optional.of(FIRST))).hasSize(1);

    agreePlan();

    assertThat(plan().actionsFor(Optional.of(SECOND)))
        .map(ActionStatus::by)
        .containsExactly(DUE, DUE);
    assertThat(plan().unanswered()).isEmpty();
  }

  @Test
  void twice_keeps_its_actions_response_themes_findings_and_date() {
    driver.does(action("action-1", FIRST), response(FIRST, Response.ACCEPTED, Optional.empty()));
    driver.storedWithGaps(
        new LearningEvent.RecommendationClassified(REVIEW, FIRST, List.of("neglect")));
    driver.storedWithGaps(
        new LearningEvent.FindingRecorded(
            REVIEW,
            "finding-1",
            Map.of(LearningEvent.FINDING, new Value.Text("Few were trained."))));
    driver.storedWithGaps(
        new LearningEvent.FindingClassified(
            REVIEW, "finding-1", List.of("neglect"), false, false, false, List.of(FIRST)));
    LocalDate made = summaries().get(0).made();

    driver.on("2026-05-01");
    reword(FIRST);
    propose(SECOND);
    agreePlan();

    assertThat(plan().actionsFor(Optional.of(THIRD))).hasSize(1);
    assertThat(plan().response(plan().recommendation(THIRD).orElseThrow()))
        .contains(Response.ACCEPTED);
    LearningJournal learning = new LearningJournal(driver.journal());
    assertThat(learning.themesOf(THIRD)).containsExactly("neglect");
    assertThat(learning.findings().get(0).filed().addressedBy()).containsExactly(THIRD);
    assertThat(summaries())
        .containsExactly(new RecommendationSummary(THIRD, made, Optional.empty()));
  }

  private List<RecommendationSummary> summaries() {
    return new CaseSummariser(driver.caseFile(), driver.assessment())
        .summarise("case")
        .reviews()
        .get(0)
        .recommendations();
  }

  @ParameterizedTest
  @CsvSource({"NOT_ACCEPTED, true", "MET_ANOTHER_WAY, false"})
  void counts_as_not_acted_on_only_if_it_was_not_accepted(Response given, boolean declined) {
    driver.does(response(FIRST, given, Optional.empty()));
    propose(FIRST);
    agreePlan();

    assertThat(summaries()).map(made -> made.declined().isPresent()).containsExactly(declined);
  }

  @Test
  void keeps_its_reason_for_having_no_action() {
    driver.does(response(FIRST, Response.MET_ANOTHER_WAY, Optional.empty()));
    propose(FIRST);
    assertThat(
            driver.refused(
                new ActionProposed(
                    "proposal-2",
                    REVIEW,
                    Optional.of("proposal-1"),
                    "force",
                    Optional.empty(),
                    DUE,
                    ACTION)))
        .contains("needing no action");

    agreePlan();

    assertThat(plan().response(plan().recommendation(SECOND).orElseThrow()))
        .contains(Response.MET_ANOTHER_WAY);
  }

  @Test
  void leaves_only_the_new_words_to_be_answered() {
    reword(FIRST);

    assertThat(driver.refused(response(FIRST, Response.ACCEPTED, Optional.empty())))
        .contains("has been reworded");
    driver.does(response(SECOND, Response.ACCEPTED, Optional.empty()));
  }

  @Test
  void is_undone_by_withdrawing_the_new_words() {
    driver.does(action("action-1", FIRST));
    reword(FIRST);
    long words = plan().recommendation(SECOND).orElseThrow().sequence();

    driver.does(
        new CorrectionEvent.Corrected(
            words,
            CorrectionEvent.Corrected.WITHDRAWN,
            Map.of(
                CorrectionEvent.Corrected.WITHDRAWN,
                CaseDriver.yes(),
                "why",
                new Value.Text("A slip.")),
            Optional.empty()));

    assertThat(plan().recommendations()).singleElement().matches(made -> !made.isSuperseded());
    assertThat(plan().actionsFor(Optional.of(FIRST))).hasSize(1);
  }

  @Test
  void differs_from_being_superseded_by_another_recommendation() {
    driver.does(action("action-1", FIRST), recommended(SECOND));
    driver.does(response(FIRST, Response.SUPERSEDED, Optional.of(SECOND)));

    assertThat(plan().actionsFor(Optional.of(FIRST))).hasSize(1);
    assertThat(driver.by("director").refused(driver.decides("plan", "agreed", Map.of())))
        .contains("Recommendation 2 needs an action");
    assertThat(summaries()).hasSize(2);
  }

  private static JournalEvent newWords(String id, Optional<String> by) {
    return new RecommendationAnswered(
        id,
        Response.SUPERSEDED,
        by,
        Map.of(
            RecommendationAnswered.REASON,
            new Value.Text("Invented."),
            RecommendationAnswered.REWORDED,
            CaseDriver.yes()));
  }

  @Test
  void can_be_recorded_afterwards_only_with_later_words_that_can_take_the_actions() {
    driver.does(action("action-1", FIRST), recommended(SECOND));
    driver.does(response(SECOND, Response.NOT_ACCEPTED, Optional.empty()));

    assertThat(driver.refused(newWords(FIRST, Optional.empty()))).contains("has the new words");
    assertThat(driver.refused(newWords(SECOND, Optional.of(FIRST)))).contains("a later");
    assertThat(driver.refused(newWords(FIRST, Optional.of(SECOND)))).contains("not accepted");
  }

  @Test
  void is_undone_by_withdrawing_the_entry_that_joined_the_two() {
    driver.does(action("action-1", FIRST), recommended(SECOND));
    driver.does(newWords(FIRST, Optional.of(SECOND)));
    assertThat(plan().actionsFor(Optional.of(SECOND))).hasSize(1);

    driver.does(
        new CorrectionEvent.Corrected(
            driver.journal().get(driver.journal().size() - 1).sequence(),
            CorrectionEvent.Corrected.WITHDRAWN,
            Map.of(
                CorrectionEvent.Corrected.WITHDRAWN,
                CaseDriver.yes(),
                "why",
                new Value.Text("They differ.")),
            Optional.empty()));

    assertThat(plan().latestWordings()).hasSize(2);
    assertThat(plan().actionsFor(Optional.of(FIRST))).hasSize(1);
  }
}
