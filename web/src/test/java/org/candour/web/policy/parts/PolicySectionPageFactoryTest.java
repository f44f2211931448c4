package org.candour.web.policy.parts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.policy.builder.TemplateDraft.draft;
import static org.candour.web.policy.builder.TemplateDraft.valid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.form.EditTarget;
import org.candour.config.form.EditablePolicy;
import org.candour.config.prose.PolicyChapter;
import org.candour.config.prose.PolicyClause;
import org.candour.config.prose.PolicyStatement;
import org.candour.config.tree.PolicyPath;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FormData;
import org.candour.web.policy.PolicyReader;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The policy editor")
class PolicySectionPageFactoryTest {

  static Stream<OpenDraft> drafts() {
    return CasePageFixture.partnerships().map(PolicySectionPageFactoryTest::unchanged);
  }

  static OpenDraft unchanged(CasePageFixture scene) {
    return draft(scene, text -> text);
  }

  private static String withError(String text) {
    return text.replaceFirst("within: (\\d+) working days", "within: 9$1 working days")
        .replaceFirst("who: ([a-z-]+)\n", "who: nobody-known\n");
  }

  @Test
  @Tag("long")
  void every_shape_of_form_has_a_page() {
    Set<List<Object>> done = new HashSet<>();
    List<String> looks = new ArrayList<>();
    for (OpenDraft draft : drafts().toList()) {
      for (SectionEditRequest request : requests(draft)) {
        EditTarget target = request.target(draft.read().text().orElseThrow());
        if (target.editor() != EditTarget.EditorKind.ELSEWHERE
            && done.add(shape(draft, request, target))) {
          looks.add(form(draft, request, target));
        }
      }
    }
    assertTrue(looks.stream().anyMatch(page -> page.contains("What does your document say?")));
  }

  @Test
  void a_draft_with_an_error_can_be_read_and_has_its_settings_by_name() {
    OpenDraft draft =
        draft(
            CasePageFixture.partnerships().findFirst().orElseThrow(),
            PolicySectionPageFactoryTest::withError);
    PolicyReader reader =
        PolicyReader.ofDraft(draft.caller(), draft.read(), draft.readingUrl(), "");

    assertThat(renderValid(draft, "home.vm", EditorHomePage.of(draft, "2")))
        .contains("part?at=retention\">Retention<", "fix errors", "Undo")
        .doesNotContain("Agenda");
    for (String section : List.of("", "readings", "all")) {
      PolicyReader.View view = reader.open(draft.page("Read"), section, "").orElseThrow();
      assertThat(TestPageRenderer.page(view.template(), view.page(), view.model()))
          .contains(">Draft");
    }
  }

  @Test
  void a_section_that_only_leads_to_others_has_nothing_to_save() {
    OpenDraft draft = drafts().findFirst().orElseThrow();

    assertThat(part(draft, SectionEditRequest.of("retention")))
        .contains("Choose what to change", "Cases without a review")
        .doesNotContain(">Save<");
    assertThat(part(draft, SectionEditRequest.of("retention.meetings"))).contains(">Save<");
  }

  @Test
  void the_address_of_a_deleted_form_leads_to_the_page_that_does_its_job() {
    OpenDraft draft = drafts().findFirst().orElseThrow();
    EditablePolicy policy = draft.read().text().orElseThrow();
    PolicyPath step =
        policy.paths().stream()
            .filter(path -> path.isStep() && path.isWithin("reviews"))
            .findFirst()
            .orElseThrow();
    Map.of(
            "-",
            draft.chaptersUrl(),
            "reviews~add",
            draft.url() + "/another-review",
            "bodies",
            draft.overviewUrl("panels"),
            "bodies~add",
            draft.builderUrl("bodies"),
            "national_rules",
            draft.url() + "/text",
            step.parent().parent() + "~only",
            draft.pathwayUrl(step.text()),
            step + ".within",
            draft.builderUrl(step.text()),
            step + ".asks~add",
            draft.builderUrl(step + ".asks"))
        .forEach(
            (spot, url) -> {
              SectionEditRequest request = SectionEditRequest.of(spot);
              assertEquals(EditTarget.EditorKind.ELSEWHERE, request.target(policy).editor(), spot);
              assertEquals(url, request.elsewhereUrl(draft, policy), spot);
            });
  }

  private static List<SectionEditRequest> requests(OpenDraft draft) {
    List<SectionEditRequest> requests = new ArrayList<>();
    for (PolicyChapter chapter : draft.read().policy().orElseThrow().chapters()) {
      for (PolicyClause clause : chapter.allClauses().toList()) {
        for (PolicyStatement statement : clause.statements()) {
          requests.add(
              new SectionEditRequest(statement.at(), clause.rule().id().value(), false, false));
        }
      }
    }
    return requests;
  }

  /** Two forms look alike if they edit one kind of section and fill in the same fields. */
  private static List<Object> shape(
      OpenDraft draft, SectionEditRequest request, EditTarget target) {
    if (target.editor() != EditTarget.EditorKind.FORM) {
      return List.of(target);
    }
    List<String> filled =
        request.editForm(draft.read().text().orElseThrow()).currentValues().entrySet().stream()
            .filter(field -> !String.join("", field.getValue()).isEmpty())
            .map(Map.Entry::getKey)
            .toList();
    return List.of(target.part(), target.focus(), filled);
  }

  private static String form(OpenDraft draft, SectionEditRequest request, EditTarget target) {
    if (target.editor() == EditTarget.EditorKind.LIST) {
      String list = renderValid(draft, "list.vm", SectionListPage.of(draft, target, ""));
      if (!target.part().isEmpty()) {
        SectionEditRequest adding = new SectionEditRequest(target.at(), "", true, false);
        part(draft, adding);
      }
      return list;
    }
    return part(draft, request);
  }

  private static String part(OpenDraft draft, SectionEditRequest request) {
    FormData values =
        PolicyFormAdapter.initialFormData(
            request.editForm(draft.read().text().orElseThrow()).currentValues());
    return valid(
            TestPageRenderer.html(PolicySectionController.flow(draft, request, 2).show(values)))
        .outerHtml();
  }

  /**
   * Renders the page, asserting that its ids are unique and that every label refers to one of them.
   */
  private static String renderValid(OpenDraft draft, String template, Object view) {
    String html = TestPageRenderer.page("policy/parts/" + template, draft.page("T"), view);
    valid(html);
    return html;
  }
}
