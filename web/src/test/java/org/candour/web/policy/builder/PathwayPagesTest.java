package org.candour.web.policy.builder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.policy.builder.TemplateDraft.draft;
import static org.candour.web.policy.builder.TemplateDraft.valid;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.builder.BuilderForm;
import org.candour.config.builder.StepPlace;
import org.candour.config.calendar.BankHolidays;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.pathway.PathwayGraph;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.web.CasePageFixture;
import org.candour.web.Sample;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.policy.parts.OpenDraft;
import org.candour.web.policy.parts.PolicyFormAdapter;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
class PathwayPagesTest {
  private static final LocalDate MONDAY = LocalDate.of(2026, 6, 1);

  static Stream<CasePageFixture> sample() {
    return Sample.last(CasePageFixture.partnerships());
  }

  /** Renders a page, and asserts that ids are unique and that labels and fragment links resolve. */
  private static Document render(OpenDraft draft, String template, Object view) {
    return valid(TestPageRenderer.page("policy/builder/" + template, draft.page("Title"), view));
  }

  private static Document pathway(OpenDraft draft, ReviewType review) {
    Framework framework = draft.read().lenientFramework().orElseThrow();
    return render(
        draft,
        "pathway.vm",
        new PathwayPageFactory(draft, framework, review)
            .page(
                "2",
                MONDAY,
                BankHolidays.of("england-and-wales"),
                revision -> List.of("New step")));
  }

  private static Document form(OpenDraft draft, String path) {
    BuilderForm form = BuilderForm.at(draft.read().text().orElseThrow(), path).orElseThrow();
    FormData values = PolicyFormAdapter.initialFormData(form.values().asMap());
    return valid(
        TestPageRenderer.html(
            FormFlow.of(state -> new BuilderPageFactory(draft, path, form, state.data()).page(2))
                .show(values)));
  }

  @ParameterizedTest
  @MethodSource("sample")
  void every_review_type_has_a_diagram_forms_and_tables(CasePageFixture scene) {
    OpenDraft draft = draft(scene, text -> text);
    Framework framework = draft.read().framework().orElseThrow();
    for (ReviewType review : Sample.ends(framework.pathways().stream()).toList()) {
      Document page = pathway(draft, review);
      assertThat(page.select(".cd-step")).hasSize(review.steps().size() + 1);
      assertThat(page.select(".cd-step--changed, .cd-step--new")).isEmpty();
      review.steps().stream()
          .limit(2)
          .forEach(step -> form(draft, PathwayGraph.stepsPath(review) + "." + step.id()));
    }
    ReviewType first = framework.caseTypes().get(0);
    ReviewType deciding =
        framework.caseTypes().stream()
            .filter(type -> !ReviewOutcome.mainDecisions(type).isEmpty())
            .findFirst()
            .orElseThrow();
    form(
        draft,
        PolicyPath.ofStep(deciding, ReviewOutcome.mainDecisions(deciding).get(0).id())
            + ".options");
    PolicyPath steps = PolicyPath.of(PathwayGraph.stepsPath(first));
    StepPlace start = StepPlace.chosen(draft.read().text().orElseThrow(), steps, name -> List.of());
    FormFlow types =
        FormFlow.of(state -> BuilderPageFactory.typePage(draft, steps.text(), start, state.data()));
    assertThat(
            valid(TestPageRenderer.html(types.show(FormData.empty())))
                .select("[name=type]")
                .eachAttr("value"))
        .contains("TASK")
        .doesNotContain("PUBLISH");
    Stream.of(".steps", ".tests", ".referral.asks")
        .forEach(part -> form(draft, PathwayGraph.path(first) + part));
    Stream.of("bodies", "ladders", "bodies." + framework.bodies().keySet().iterator().next())
        .forEach(path -> form(draft, path));
    for (OverviewTable table : OverviewTable.values()) {
      render(
          draft,
          "overview.vm",
          new OverviewPageFactory(draft, framework, Optional.empty(), table).page(""));
    }
  }

  @Test
  void changed_new_and_unreachable_steps_are_marked() {
    CasePageFixture scene = CasePageFixture.partnerships().findFirst().orElseThrow();
    ReviewType type = scene.framework.caseTypes().get(0);
    String steps = PathwayGraph.stepsPath(type);
    Step changed = type.steps().get(0);
    Map<String, Object> stuck =
        Map.of(
            "duty",
            "Stuck",
            "who",
            "every agency",
            "rule",
            type.rule().id().value(),
            "after",
            "stuck");
    OpenDraft draft =
        draft(
            scene,
            text ->
                YamlEdits.apply(
                    text,
                    List.of(
                        new YamlEdit.Put(steps + "." + changed.id() + ".who", "every agency"),
                        new YamlEdit.Add(steps, Optional.of("stuck"), stuck))));

    Document page =
        pathway(
            draft, draft.read().lenientFramework().orElseThrow().pathway(type.id()).orElseThrow());

    assertThat(page.select(".cd-step--changed ins").text()).startsWith("now Every agency");
    assertThat(page.select("#step-stuck .govuk-tag").eachText())
        .contains("New", "Cannot be reached");
    assertThat(page.select("[role=alert] button"))
        .extracting(Element::ownText)
        .containsExactly("Undo");
    assertThat(page.select("[role=alert] button").text()).isEqualTo("Undo: New step");
  }

  private static OpenDraft withLocalReview() {
    CasePageFixture scene = CasePageFixture.partnerships().findFirst().orElseThrow();
    String review =
        """
        reviews:
          local:
            name: Local review
            concept: learning review
            rule: LOCAL-01
            says: Cases are reviewed.
            cites: Suggested practice
            level: refuse
            referral: { rule: LOCAL-01 }
            steps:
              decision:
                decision: Decide whether to hold a review
                who: UNIT
                rule: LOCAL-02
                says: The panel decides.
                cites: Suggested practice
                level: refuse
                if they disagree: not set
                options:
                  review: { name: Hold a learning review, counts as: learning-review }
                  brief: { name: Share the learning, counts as: learning-review }
                  pass: { name: Pass to another board, counts as: no-further-action }
                  none: { name: No review, counts as: no-further-action }
                  defer: { name: Defer, reopens: [decision] }
              approval:
                endorsement: Approve the decision
                on: decision
                who: UNIT
                rule: LOCAL-02
                outcomes: { agreed: { name: Agreed, then: goes on }, back: { name: Sent back, then: goes back } }
                silence means: waits
              terms: { duty: Terms of reference agreed, who: UNIT, rule: LOCAL-02, after: [{ decision: review }, approval] }
              family: { duty: Family told, who: UNIT, rule: LOCAL-02, after: [{ decision: review }, approval] }
              summary: { duty: Learning summary written, who: UNIT, rule: LOCAL-02, after: [terms] }
              brief: { duty: Learning brief written, who: UNIT, rule: LOCAL-02, after: [{ decision: brief }, approval] }
              told: { duty: Referrer told, who: UNIT, rule: LOCAL-02, after: [{ decision: none }, approval] }
        """
            .replace("UNIT", scene.framework.businessUnitPosts().iterator().next());
    return draft(scene, text -> text.replace("\nreviews:\n", "\n" + review));
  }

  @Test
  void five_outcomes_are_side_by_side_and_none_goes_on_to_a_step_above_it() {
    OpenDraft draft = withLocalReview();
    Document page =
        pathway(
            draft, draft.read().lenientFramework().orElseThrow().pathway("local").orElseThrow());

    assertThat(page.select(".cd-fork--columns > li")).hasSize(5);
    assertThat(page.select(".cd-end").text()).doesNotContain("Goes on to");
  }

  @Test
  void a_draft_asks_for_its_source_until_a_step_has_one() {
    CasePageFixture scene = CasePageFixture.partnerships().findFirst().orElseThrow();
    String steps = PathwayGraph.stepsPath(scene.framework.caseTypes().get(0));

    assertThat(form(draft(scene, text -> text), steps).select("div#group-source")).hasSize(1);
    assertThat(form(withLocalReview(), steps).select("details#group-source summary").text())
        .isEqualTo("Source: Local decision");
  }

  @Test
  void a_gap_is_an_error_because_it_stops_the_draft_being_sent() {
    CasePageFixture scene = CasePageFixture.rapidReview();
    PolicyPath option =
        PolicyPath.ofStep(scene.type, ReviewOutcome.mainDecisions(scene.type).get(0).id())
            .child("options")
            .child("idle");
    Map<String, String> idle =
        Map.of("name", "Idle", "counts as", "learning-review", "closes", "yes");
    OpenDraft draft = draft(scene, text -> YamlEdits.set(text, option, idle));
    ReviewType review =
        draft.read().framework().orElseThrow().pathway(scene.type.id()).orElseThrow();

    Document page = pathway(draft, review);

    assertThat(page.select("li:contains(leads to no work)").text()).endsWith("Error");
    assertThat(page.text()).doesNotContain("The policy has no errors");
    assertThat(pathway(draft(scene, text -> text), scene.type).text())
        .contains("The policy has no errors");
  }
}
