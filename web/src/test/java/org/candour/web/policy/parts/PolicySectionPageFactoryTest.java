package org.candour.web.policy.parts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.application.common.store.policy.DraftRow;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.common.store.policy.RevisionRow;
import org.candour.application.policy.DraftView;
import org.candour.config.BundledFrameworks;
import org.candour.config.UploadContext;
import org.candour.config.form.EditTarget;
import org.candour.config.form.ParsedDraft;
import org.candour.config.prose.PolicyChapter;
import org.candour.config.prose.PolicyClause;
import org.candour.config.prose.PolicyStatement;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The policy editor")
class PolicySectionPageFactoryTest {
  private static final Pattern ID = Pattern.compile(" id=\"([^\"]+)\"");
  private static final Pattern FOR = Pattern.compile(" for=\"([^\"]+)\"");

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

  private static OpenDraft draft(CasePageFixture scene, UnaryOperator<String> change) {
    String text =
        new String(BundledFrameworks.text(scene.framework.partnership()), StandardCharsets.UTF_8);
    ParsedDraft base = ParsedDraft.of(text, UploadContext.unknown());
    String changed = change.apply(text);
    DraftView view =
        new DraftView(
            new DraftRow("d", "Changes", scene.framework.version(), DraftRow.State.OPEN, 2),
            new PolicyText(changed, ""),
            List.of(
                new RevisionRow(
                    1, new PersonId("a"), Instant.EPOCH, RevisionRow.Kind.BEGUN, 0, List.of())),
            Map.of(),
            scene.framework.version(),
            Optional.empty(),
            List.of(),
            List.of());
    return new OpenDraft(
        scene.caller(), view, ParsedDraft.of(changed, UploadContext.unknown()), base);
  }

  @Test
  @Tag("long")
  void every_shape_of_form_has_a_page() {
    Set<List<Object>> done = new HashSet<>();
    List<String> looks = new ArrayList<>();
    for (OpenDraft draft : drafts().toList()) {
      for (SectionEditRequest request : requests(draft)) {
        EditTarget target = request.target(draft.read().text().orElseThrow());
        if (done.add(shape(draft, request, target))) {
          looks.add(form(draft, request, target));
        }
      }
    }
    assertTrue(looks.stream().anyMatch(page -> page.contains("What does your document say?")));
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#partnerships")
  @Tag("long")
  void a_draft_with_an_error_has_its_chapters_and_the_form_of_a_step(CasePageFixture scene) {
    OpenDraft draft = draft(scene, PolicySectionPageFactoryTest::withError);
    renderValid(draft, "chapters.vm", ChaptersPage.of(draft, "days"));
    for (PolicyChapter chapter : draft.policy().chapters()) {
      String page = renderValid(draft, "chapter.vm", ChapterPage.of(draft, chapter));
      assertFalse(page.contains("nobody-known\""), chapter.title());
    }
    SectionEditRequest step =
        requests(draft).stream()
            .filter(request -> request.at().contains(".steps."))
            .findFirst()
            .orElseThrow();
    form(draft, step, step.target(draft.read().text().orElseThrow()));
  }

  private static List<SectionEditRequest> requests(OpenDraft draft) {
    List<SectionEditRequest> requests = new ArrayList<>();
    for (PolicyChapter chapter : draft.policy().chapters()) {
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
      String list = renderValid(draft, "list.vm", SectionListPage.of(draft, target));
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
        "part.vm",
        TestPageRenderer.html(PolicySectionController.flow(draft, request, 2).show(values)));
  }

  /**
   * Renders the page, asserting that its ids are unique and that every label refers to one of them.
   */
  private static String renderValid(OpenDraft draft, String template, Object view) {
    return valid(
        template, TestPageRenderer.page("policy/parts/" + template, draft.page("T"), view));
  }

  private static String valid(String template, String html) {
    List<String> ids = all(ID, html);
    assertEquals(
        new HashSet<>(ids).size(), ids.size(), () -> template + " twice: " + duplicate(ids));
    all(FOR, html).forEach(id -> assertTrue(ids.contains(id), () -> template + " no " + id));
    return html;
  }

  private static Optional<String> duplicate(List<String> ids) {
    Set<String> seen = new HashSet<>();
    return ids.stream().filter(id -> !seen.add(id)).findFirst();
  }

  private static List<String> all(Pattern what, String html) {
    List<String> all = new ArrayList<>();
    for (Matcher m = what.matcher(html); m.find(); ) {
      all.add(m.group(1));
    }
    return all;
  }
}
