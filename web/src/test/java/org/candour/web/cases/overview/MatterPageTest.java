package org.candour.web.cases.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.matters.MatterView;
import org.candour.application.work.home.CaseTaskList;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewProgress;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.returns.ReturnsPageBuilder;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The pages of a matter")
class MatterPageTest {
  static Stream<CasePageFixture> matters() {
    return CasePageFixture.kindsOfMatter();
  }

  private static MatterPage matter(CaseView view) {
    return MatterPage.of(MatterView.of(view).orElseThrow(), view, Set.of());
  }

  @ParameterizedTest
  @MethodSource("matters")
  void use_no_case_wording_and_keep_the_title_out_of_the_page_title(CasePageFixture fixture) {
    CaseView view = fixture.view();
    CasePage overview =
        new CaseOverviewBuilder(view)
            .page(
                true,
                null,
                new ReturnsPageBuilder(view, Map.of(), Map.of(), true),
                Optional.empty());

    String html =
        TestPageRenderer.page(
            "matters/matter.vm",
            CaseHeader.subpage(view, view.title()),
            matter(view).with(overview, view));

    assertThat(html).contains("Invented &lt;b&gt;words", "/business/" + fixture.type.id());
    assertThat(html.substring(html.indexOf("<title>"), html.indexOf("</title>")))
        .doesNotContain("Invented");
    assertThat(
            html.substring(html.indexOf("<h1"))
                .replaceAll("<[^>]*>", " ")
                .replace("Case Review Panel", ""))
        .doesNotContainPattern("(?i)\\b(case|referr(al|ed)|family)\\b");
  }

  @ParameterizedTest
  @MethodSource("matters")
  void ask_an_agency_about_no_person(CasePageFixture fixture) {
    CaseView view = fixture.view();

    String html =
        TestPageRenderer.page(
            "matters/request.vm",
            CaseHeader.subpage(view, view.title()),
            new MatterPage.Limited(
                matter(view),
                LimitedCasePage.of(
                    CaseTaskList.of(view), List.of(), Optional.empty(), Optional.empty())));

    assertThat(html)
        .contains("Invented &lt;b&gt;words")
        .doesNotContain("Who this is about", "Secure your records");
  }

  @Test
  void show_a_documents_version_without_its_hash() {
    Field report =
        new Field("report", "Report", Optional.empty(), FieldKind.DOCUMENT, List.of(), true);
    assertThat(new MatterView.Answer(report, new Value.Document(2, 9, "ab".repeat(32))).text())
        .isEqualTo("Version 2");
  }

  @Test
  void give_a_published_audit_its_furthest_phase_although_returns_are_outstanding() {
    ReviewStatus audit =
        CasePageFixture.matters()
            .filter(
                fixture ->
                    fixture.type.audit().isPresent() && fixture.type.step("on-website").isPresent())
            .findFirst()
            .orElseThrow()
            .view()
            .assessment()
            .matter()
            .orElseThrow();
    List<StepStatus> steps =
        audit.type().steps().stream()
            .map(
                step ->
                    StepStatus.withoutDetails(
                        step,
                        step.id().equals("returns") ? StepStatus.State.OPEN : StepStatus.State.MET,
                        List.of()))
            .toList();

    assertThat(ReviewProgress.of(audit.with(steps), audit.opened().start()).phase())
        .contains("Publication");
  }
}
