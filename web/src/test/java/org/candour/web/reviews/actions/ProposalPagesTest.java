package org.candour.web.reviews.actions;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.papers.PlanText;
import org.candour.application.cases.papers.ProposalText;
import org.candour.application.reviews.actions.ActionView;
import org.candour.application.reviews.actions.ProposalsView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.ActionPlanEvent.RecommendationAnswered;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.Step;
import org.candour.engine.actions.ActionValidator;
import org.candour.engine.assessment.ActionPlan;
import org.candour.web.CasePageFixture;
import org.candour.web.PlanFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.PlanSummary;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormFrame;
import org.junit.jupiter.api.Test;

class ProposalPagesTest {
  private static final LocalDate DUE = LocalDate.of(2026, 3, 30);
  private static final FormFrame FRAME = new FormFrame("Case", "Change", "/change", "/back");
  private static final ProposalButtons BUTTONS = new ProposalButtons(true, "Save and start now");

  private final ProposalsView proposed = proposed();

  private static CasePageFixture scenes() {
    return CasePageFixture.first(fixture -> ActionValidator.needsMeasures(fixture.type));
  }

  private static ProposalsView proposed() {
    return proposed(scenes(), "proposal-1");
  }

  private static ProposalsView proposed(
      CasePageFixture scenes, String addressed, JournalEvent... later) {

    scenes.with(
        new ProposalEvent.RecommendationProposed(
            "proposal-1",
            "review-1",
            Optional.empty(),
            Map.of(Recommended.TEXT, new Value.Text("Tell <each other>."))),
        new ProposalEvent.ActionProposed(
            "proposal-2",
            "review-1",
            Optional.of(addressed),
            scenes.framework.agencies().keySet().iterator().next(),
            Optional.empty(),
            DUE,
            Map.of(
                ActionAgreed.TEXT,
                new Value.Text("Ring them."),
                ActionAgreed.MEASURE,
                new Value.Text("Ten calls."))));
    scenes.with(later);
    CaseView view = scenes.view();

    return ProposalsView.of(view, view.assessment().reviews().get(0));
  }

  private static String shown(FormFlow flow) {
    return TestPageRenderer.html(flow.show());
  }

  @Test
  void the_tab_lists_proposals_with_a_way_to_change_them() {
    String html =
        TestPageRenderer.rendered(
            "actions/plan.vm",
            ActionPlanPage.of(
                proposed.view(), List.of(), Optional.empty(), Optional.empty(), DUE.plusDays(1)));

    assertThat(html)
        .contains("Tell &lt;each other&gt;.", "It addresses proposed recommendation 1.")
        .contains("Needs a new date", "/actions/proposals/2\"", "add?recommendation=proposal-1")
        .doesNotContain("The action plan is empty");
  }

  @Test
  void the_step_shows_what_it_adopts() {
    assertThat(
            PlanSummary.of(proposed.view(), "review-1", proposed.actionStep().orElseThrow().step()))
        .flatExtracting(PlanSummary::lines)
        .anyMatch(line -> line.startsWith("Proposed action 1: Ring them."));
  }

  @Test
  void the_step_gives_every_recommendation_with_its_response_and_actions() {
    CasePageFixture fixture = PlanFixture.proposed();
    Step step = fixture.type.step(PlanFixture.STEP).orElseThrow();

    assertThat(String.join(" ", PlanSummary.of(fixture.view(), "review-1", step).get(0).lines()))
        .containsSubsequence("Recommendation 1: Listen.", "Ring them.", PlanFixture.REFUSAL);
  }

  @Test
  void suggests_waiting_for_an_action_on_a_proposed_recommendation_but_not_an_urgent_one() {
    FormData answering = FormData.empty().with("recommendation", "proposal-1");

    CaseView unproposed = scenes().view();
    assertThat(StartChoice.of(unproposed, FormData.empty()).get(0).selected()).isEqualTo("now");

    assertThat(StartChoice.of(proposed.view(), answering).get(0).selected()).isEqualTo("agreed");
    assertThat(shown(AddActionsForm.flow(proposed.view(), List::of, answering)))
        .contains("Start now, or when the plan is agreed?", "1 (proposed). Tell");
  }

  @Test
  void requires_a_choice_while_a_proposed_recommendation_can_be_selected() {
    FormData typed =
        FormData.empty().with("recommendation", "proposal-1").with("recommends", "Listen.");
    FormFlow flow = AddActionsForm.flow(proposed.view(), List::of, typed);

    assertThat(shown(AddActionsForm.flow(proposed.view(), List::of, FormData.empty())))
        .contains("name=\"start\"")
        .doesNotContain(" checked");
    assertThat(flow.errors(typed)).singleElement().asString().contains("Select when");
    assertThat(flow.errors(typed.with("start", "now"))).isEmpty();
    assertThat(AddActionsForm.flow(scenes().view(), List::of, typed).errors(typed)).isEmpty();
  }

  @Test
  void the_tab_lists_a_started_action_under_its_proposed_recommendation() {
    CasePageFixture scenes = scenes();
    ActionAgreed started =
        new ActionAgreed(
            "action-1",
            "review-1",
            Optional.empty(),
            Optional.of("proposal-1"),
            scenes.framework.agencies().keySet().iterator().next(),
            Optional.empty(),
            DUE,
            Map.of(
                ActionAgreed.TEXT,
                new Value.Text("Visit them."),
                ActionAgreed.MEASURE,
                new Value.Text("Ten visits.")));
    CaseView view = proposed(scenes, "proposal-1", started).view();

    assertThat(tab(view, List.of(ActionPagesTest.action(view))))
        .containsSubsequence("Proposed recommendation 1", "Visit them.", "Proposed action 2")
        .doesNotContain("Other actions");
  }

  @Test
  void the_tab_mentions_the_proposed_action_of_a_recommendation() {
    assertThat(tab(afterRecommendation("recommendation-1").view(), List.of()))
        .contains("It is addressed by proposed action 1.")
        .doesNotContain("no actions yet", "the first action");
    assertThat(tab(afterRecommendation("proposal-1").view(), List.of()))
        .contains("no actions yet", "the first action");
  }

  private static ProposalsView afterRecommendation(String addressed) {
    CasePageFixture scenes = scenes();
    scenes.with(
        new Recommended(
            "recommendation-1",
            "review-1",
            Optional.empty(),
            Map.of(Recommended.TEXT, new Value.Text("Listen."))));
    return proposed(scenes, addressed);
  }

  private static String tab(CaseView view, List<ActionView> actions) {
    return TestPageRenderer.rendered(
        "actions/plan.vm",
        ActionPlanPage.of(view, actions, Optional.empty(), Optional.empty(), DUE));
  }

  @Test
  void does_not_ask_when_no_step_agrees_a_plan() {
    CaseView view =
        CasePageFixture.first(fixture -> !ActionValidator.needsMeasures(fixture.type)).view();

    assertThat(StartChoice.of(view, FormData.empty())).isEmpty();
  }

  @Test
  void the_forms_open_with_what_was_proposed_and_removing_needs_no_answers() {
    FormFlow action =
        new ProposedActionForm(proposed, FRAME, proposed.actions().get(0)).flow(List::of, BUTTONS);
    FormFlow recommendation =
        new RecommendationForm(proposed, FRAME, Optional.of("proposal-1"))
            .flow(Optional.of(new Value.Text("Tell them.")), Optional.empty(), BUTTONS);

    assertThat(shown(action)).contains("Ring them.", "Save and start now", "Remove this proposal");
    assertThat(shown(recommendation)).contains("Tell them.", "It stays a proposal");
    assertThat(action.errors(FormData.empty())).isNotEmpty();
    assertThat(action.errors(FormData.empty().with("do", "remove"))).isEmpty();
  }

  @Test
  void an_earlier_wording_is_said_to_be_reworded_and_not_superseded() {
    CaseView view = PlanFixture.proposed().with(rewording()).view();
    ActionPlan adopted = view.proposals().draft(view.assessment().plan());
    PlanText text = new PlanText(view, "review-1", adopted, view.proposals());

    assertThat(
            String.join(" ", text.recommendations().stream().map(ProposalText::paragraph).toList()))
        .contains("It was reworded from: Listen.", PlanFixture.REFUSAL)
        .doesNotContain("Superseded", "after it had been adopted");
    assertThat(text.recommendations())
        .map(ProposalText::name)
        .containsExactly("Recommendation 1", "Recommendation 2");
  }

  @Test
  void the_tab_and_the_history_tell_a_rewording_from_a_replacement() {
    CasePageFixture scenes = PlanFixture.proposed().with(rewording());
    assertThat(tab(scenes.view(), List.of()))
        .contains("It will reword recommendation 1.")
        .doesNotContainIgnoringCase("supersede");

    List<JournalEvent> adoption =
        scenes.view().proposals().adoption(rewording()::equals, Optional.empty());
    scenes.with(
        adoption.stream()
            .filter(event -> !(event instanceof ProposalEvent))
            .toArray(JournalEvent[]::new));
    assertThat(tab(scenes.view(), List.of()))
        .containsSubsequence(
            ">Recommendation 1</h3>",
            "Earlier wording",
            "Listen.",
            "/recommendations/3\"",
            ">Recommendation 2</h3>")
        .containsOnlyOnce("Earlier wording")
        .doesNotContain("Recommendation 3")
        .doesNotContainIgnoringCase("superseded")
        .doesNotContain("Replaced by");
    assertThat(history(scenes.view()))
        .contains("Recommendation 1 reworded")
        .doesNotContain("Recommendation 3", "Recommendation 1 superseded", "replaces it");

    scenes.with(
        new RecommendationAnswered(
            "recommendation-2",
            RecommendationAnswered.Response.SUPERSEDED,
            Optional.of("recommendation-3"),
            Map.of(RecommendationAnswered.REASON, new Value.Text("Merged."))));
    assertThat(tab(scenes.view(), List.of()))
        .contains("Superseded", "Replaced by recommendation 1. Merged.");
    assertThat(history(scenes.view()))
        .contains("Recommendation 2 superseded", "Recommendation 1 replaces it.");
  }

  private static String history(CaseView view) {
    return view.history().stream().map(view.formatter()::of).toList().toString();
  }

  private static JournalEvent rewording() {
    return new ProposalEvent.RecommendationProposed(
        "proposal-2",
        "review-1",
        Optional.of("recommendation-1"),
        Map.of(Recommended.TEXT, new Value.Text("Listen well.")));
  }

  @Test
  void rewording_warns_once_the_report_is_published() {
    String warning = "The report has been published";
    CasePageFixture fixture = PlanFixture.proposed().with(rewording());
    assertThat(changeForm(fixture, "recommendation-2")).doesNotContain(warning);

    fixture.type.steps().stream()
        .filter(step -> PublicationRules.of(step).isPresent())
        .forEach(step -> fixture.doneOutside(step.id()));

    assertThat(changeForm(fixture, "recommendation-2")).contains(warning);
    assertThat(changeForm(fixture, "proposal-2")).contains(warning);
  }

  private static String changeForm(CasePageFixture fixture, String id) {
    CaseView view = fixture.view();
    ProposalsView proposed = ProposalsView.of(view, view.assessment().reviews().get(0));
    return shown(
        new RecommendationForm(proposed, FRAME, Optional.of(id))
            .flow(Optional.empty(), Optional.empty(), BUTTONS));
  }

  @Test
  void the_response_form_moves_actions_only_if_the_replacement_is_said_to_be_new_words() {
    CaseView view = PlanFixture.proposed().view();
    ResponseForm form = new ResponseForm(view, view.assessment().plan().recommendations().get(0));
    FormData sent =
        TestPageRenderer.formData("response", "SUPERSEDED", "supersededBy", "recommendation-2");

    assertThat(shown(form.flow())).contains("name=\"reworded\"");
    assertThat(form.command(sent).reworded()).isFalse();
    assertThat(form.command(sent.with("reworded", "yes")).reworded()).isTrue();
  }
}
