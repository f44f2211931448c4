package org.candour.application.reviews.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.reviews.reports.ReportFixture.REVIEW;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.ReportCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent.RecommendationAnswered.Response;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.tasks.PlanTasks;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Signing off a report with recommendations")
class ReportAdoptionTest {
  private static final String AUDIT = "The hospital should audit discharges.";
  private static final String SHARE = "The police should share notices.";
  private static final String BOX = "Pharmacies should offer a lockable box.";
  private static final String STORAGE =
      "The ICB should make sure that every take-home dose comes with safe storage.";

  private ReportFixture at;

  private void list(String... items) {
    listInBoxes(Map.of(), items);
  }

  private void listInBoxes(Map<Integer, Integer> earlierBoxes, String... items) {
    long revision = at.view("manager").status().revision("analysis");
    done(
        at.execute(
            "manager",
            new ReportCommand.SaveReportSection(
                REVIEW,
                "analysis",
                Optional.of("Visits were missed."),
                revision,
                Map.of(),
                true,
                Optional.of(List.of(items)),
                earlierBoxes)));
  }

  private List<String> adopted() {
    return at.caseView().assessment().plan().recommendations().stream()
        .map(made -> made.text().displayText())
        .toList();
  }

  private long tasks() {
    return at.caseView().tasks().stream()
        .filter(shown -> shown.own() && shown.task().step().equals(PlanTasks.RECOMMENDATIONS))
        .count();
  }

  @Test
  void adopts_each_once_and_gives_one_task_until_each_is_answered(TestStore db) {
    at = ReportFixture.on(db);
    list(AUDIT, "None");
    assertThat(adopted()).isEmpty();
    assertThat(at.signOff().outdated()).isFalse();
    assertThat(adopted()).containsExactly(AUDIT);

    list(SHARE, AUDIT);
    at.signOff();
    assertThat(adopted()).containsExactly(AUDIT, SHARE);
    assertThat(tasks()).isOne();

    at.onCase(
        "manager",
        new ActionCommand.AnswerRecommendation(
            "recommendation-1",
            Response.MET_ANOTHER_WAY,
            Optional.of("It is audited already."),
            Optional.empty()));
    ReviewStatus review = at.view("manager").review();
    assertThat(tasks()).isOne();
    assertThat(review.with(List.of()).isFinished()).as("finished once no step is left").isFalse();

    at.onCase(
        "manager",
        new ActionCommand.AgreeActions(
            REVIEW,
            Optional.empty(),
            Optional.of("recommendation-2"),
            Optional.empty(),
            List.of(
                new ActionCommand.AgreeActions.Agreed(
                    "Share them.",
                    "police",
                    Optional.empty(),
                    LondonTime.dayOf(at.decided().at().now()).plusDays(9)))));
    assertThat(tasks()).isZero();
    assertThat(at.view("manager").review().with(List.of()).isFinished()).isTrue();
  }

  private ActionPlan plan() {
    return at.caseView().assessment().plan();
  }

  private void signWith(String... items) {
    list(items);
    assertThat(at.signOff().outdated()).isFalse();
  }

  private void agreeActionFor(String recommendation) {
    var action =
        new ActionCommand.AgreeActions.Agreed(
            "Do it.",
            "police",
            Optional.empty(),
            LondonTime.dayOf(at.decided().at().now()).plusDays(9));
    at.onCase(
        "manager",
        new ActionCommand.AgreeActions(
            REVIEW,
            Optional.empty(),
            Optional.of(recommendation),
            Optional.empty(),
            List.of(action)));
  }

  @Test
  void rewords_one_that_was_corrected_wherever_it_is_now_listed(TestStore db) {
    at = ReportFixture.on(db);
    String misspelt = "Schools should escalte closed referrals.";
    signWith(misspelt, AUDIT);
    agreeActionFor("recommendation-1");
    at.onCase(
        "manager",
        new ActionCommand.AnswerRecommendation(
            "recommendation-1", Response.ACCEPTED, Optional.empty(), Optional.empty()));

    for (String words : List.of("Schools should escalate closed referrals.", misspelt)) {
      signWith(AUDIT, words);

      assertThat(plan().latestWordings())
          .extracting(made -> made.text().displayText())
          .containsExactly(AUDIT, words);
      var latest = plan().latestWordings().get(1);
      assertThat(plan().response(latest)).contains(Response.ACCEPTED);
      assertThat(plan().actionsFor(Optional.of(latest.recommendation()))).hasSize(1);
    }
  }

  @Test
  void supersedes_one_that_has_left_the_report_and_keeps_its_actions(TestStore db) {
    at = ReportFixture.on(db);
    String train = "The council should train foster carers.";
    signWith(AUDIT, train);
    agreeActionFor("recommendation-1");

    signWith(SHARE);

    assertThat(plan().latestWordings())
        .extracting(ActionPlan.Recommendation::isSuperseded)
        .containsExactly(true, true, false);
    assertThat(plan().actionsFor(Optional.of("recommendation-1"))).hasSize(1);

    signWith(SHARE, train);

    assertThat(plan().unanswered())
        .extracting(made -> made.text().displayText())
        .containsExactly(SHARE, train);
  }

  @Test
  void follows_one_that_was_adopted_by_its_number(TestStore db) {
    at = ReportFixture.on(db);
    at.onCase(
        "manager",
        new FamilyCommand.AddRelative(
            Map.of(
                "name",
                new Value.Text("Zinnia Quarrender"),
                "relationship",
                new Value.Choice("sister"))));
    String corrected = "The school should support Zinnia Quarrender.";
    signWith(AUDIT, "The school should suport Zinnia Quarrender.");
    signWith(AUDIT, corrected);
    signWith(corrected, AUDIT);

    assertThat(plan().unanswered())
        .extracting(made -> ReportView.wordsOf(at.caseView(), made).displayText())
        .containsExactly(AUDIT, corrected);
    assertThat(plan().unanswered().get(1).text().displayText()).startsWith("See recommendation 1");
    assertThat(adopted().toString()).doesNotContain("Zinnia");
  }

  @Test
  void adopts_one_that_identifies_someone_by_its_number(TestStore db) {
    at = ReportFixture.on(db);
    at.onCase(
        "manager",
        new FamilyCommand.AddRelative(
            Map.of(
                "name",
                new Value.Text("Zinnia Quarrender"),
                "relationship",
                new Value.Choice("sister"))));
    list(AUDIT, "The school should support Zinnia Quarrender.");
    at.signOff();

    assertThat(adopted().get(0)).isEqualTo(AUDIT);
    assertThat(adopted().get(1)).startsWith("See recommendation 2 in the").doesNotContain("Zinnia");

    var made = at.caseView().assessment().plan().recommendations().get(1);
    var agency = at.casework().cases().view(at.user("officer"), at.decided().reference());
    assertThat(ReportView.wordsOf(at.caseView(), made).displayText())
        .isEqualTo("The school should support Zinnia Quarrender.");
    assertThat(ReportView.wordsOf(agency.orElseThrow(), made)).isEqualTo(made.text());
  }

  @Test
  void gives_one_task_for_a_recommendation_that_was_already_recorded(TestStore db) {
    at = ReportFixture.on(db);
    at.onCase(
        "manager",
        new ActionCommand.AgreeActions(
            REVIEW, Optional.empty(), Optional.empty(), Optional.of(AUDIT), List.of()));
    list(AUDIT);
    at.signOff();

    assertThat(adopted()).containsExactly(AUDIT);
    assertThat(tasks()).isOne();
  }

  private List<String> wordsWithActions() {
    ActionPlan plan = plan();
    return plan.actions().stream()
        .map(action -> plan.recommendation(action.recommendation().orElseThrow()).orElseThrow())
        .map(made -> made.text().displayText())
        .toList();
  }

  @Test
  void follows_a_box_through_every_save_however_much_its_words_change(TestStore db) {
    at = ReportFixture.on(db);
    signWith(AUDIT, BOX);
    agreeActionFor("recommendation-2");

    listInBoxes(Map.of(1, 2), "Doses need locking away.");
    listInBoxes(Map.of(1, 1, 2, 0), STORAGE, SHARE);
    // Words that are cut and pasted into each other's boxes are still themselves.
    listInBoxes(Map.of(1, 1, 2, 2), SHARE, STORAGE);
    at.signOff();

    assertThat(wordsWithActions()).containsExactly(STORAGE);
    assertThat(plan().recommendations())
        .filteredOn(made -> made.isSuperseded() && made.rewordedAs().isEmpty())
        .extracting(made -> made.text().displayText())
        .containsExactly(AUDIT);
    assertThat(plan().inNumberOrder())
        .map(
            made ->
                plan().numberOf(made.recommendation())
                    + " "
                    + ReportView.numberInReport(at.caseView(), made).orElse(0))
        .as("each number in the plan, and in the report")
        .containsExactly("1 0", "2 2", "3 1");
  }

  @Test
  void follows_words_that_are_corrected_as_they_move_to_another_box(TestStore db) {
    at = ReportFixture.on(db);
    signWith(AUDIT, BOX);
    agreeActionFor("recommendation-1");
    String corrected = "The hospital should audit all its weekend discharges.";

    listInBoxes(Map.of(1, 1, 2, 2), "Pharmacies should offer a free lockable box.", corrected);
    at.signOff();

    assertThat(wordsWithActions()).containsExactly(corrected);
  }

  @Test
  void keeps_alike_recommendations_in_their_boxes_when_both_are_corrected(TestStore db) {
    at = ReportFixture.on(db);
    signWith("Pharmacies should offer a lockable box.", "Hospitals should offer a lockable box.");
    agreeActionFor("recommendation-2");
    String corrected = "Wards should offer a lockable box.";

    listInBoxes(Map.of(1, 1, 2, 2), "Chemists should offer a lockable box.", corrected);
    at.signOff();

    assertThat(wordsWithActions()).containsExactly(corrected);
  }

  @Test
  void follows_alike_recommendations_that_change_places_as_they_are_corrected(TestStore db) {
    at = ReportFixture.on(db);
    signWith("Pharmacies should offer a lockable box.", "Hospitals should offer a lockable box.");
    agreeActionFor("recommendation-2");
    String corrected = "Hospitals should offer a free lockable box.";

    listInBoxes(Map.of(1, 1, 2, 2), corrected, "Pharmacies should offer a free lockable box.");
    at.signOff();

    assertThat(wordsWithActions()).containsExactly(corrected);
  }

  @Test
  void takes_a_new_box_for_a_new_recommendation_however_alike_its_words(TestStore db) {
    at = ReportFixture.on(db);
    signWith(BOX);
    agreeActionFor("recommendation-1");

    listInBoxes(Map.of(1, 0), "Hospitals should offer a lockable box.");
    at.signOff();

    assertThat(wordsWithActions()).containsExactly(BOX);
    assertThat(plan().latestWordings()).hasSize(2);
  }

  @Test
  void lets_the_business_unit_join_a_rewording_that_was_missed(TestStore db) {
    at = ReportFixture.on(db);
    signWith(BOX);
    agreeActionFor("recommendation-1");
    at.onCase(
        "manager",
        new ActionCommand.AnswerRecommendation(
            "recommendation-1", Response.ACCEPTED, Optional.empty(), Optional.empty()));
    signWith(STORAGE);
    assertThat(wordsWithActions()).containsExactly(BOX);

    at.onCase(
        "manager",
        new ActionCommand.AnswerRecommendation(
            "recommendation-1",
            Response.SUPERSEDED,
            Optional.of("It was reworded."),
            Optional.of("recommendation-2"),
            true));
    signWith(STORAGE, AUDIT);

    assertThat(wordsWithActions()).containsExactly(STORAGE);
    assertThat(plan().latestWordings())
        .map(plan()::response)
        .containsExactly(Optional.of(Response.ACCEPTED), Optional.empty());
  }
}
