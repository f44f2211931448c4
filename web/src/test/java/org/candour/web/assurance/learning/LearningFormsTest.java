package org.candour.web.assurance.learning;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.learning.CaseLearning;
import org.candour.application.cases.CaseView;
import org.candour.domain.form.Option;
import org.candour.domain.learning.Themes;
import org.candour.domain.pathway.AuditReportTemplate;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.CheckboxOptions;
import org.junit.jupiter.api.Test;

class LearningFormsTest {
  private final CaseView view = CasePageFixture.any().view();
  private final CaseLearning.OfReview review =
      new CaseLearning.OfReview(
          view.assessment().reviews().get(0), true, List.of(), List.of(), Optional.empty());
  private final LearningTarget target =
      new LearningTarget(
          new CaseLearning(view, Themes.DEFAULT, List.of(review), List.of()),
          review,
          "form",
          "item");
  private final CheckboxOptions options =
      new CheckboxOptions(List.of(new Option("police", "Police")));

  private String render(String template, Object page) {
    return TestPageRenderer.page("learning/" + template + ".vm", target.layout("Title"), page);
  }

  @Test
  void a_confirmation_escapes_what_it_is_about_once() {
    assertThat(
            render(
                "cancel-event", new EventForms.EventView(target, "Q & A", "1 May 2026", options)))
        .contains("Q &amp; A, 1 May 2026.", "Cancel the event");
    assertThat(render("remove-comment", new CourseForms.CommentView(target, "<b>")))
        .contains(">&lt;b&gt;</p>", "Remove the comment");
  }

  @Test
  void each_form_has_its_field() {
    assertThat(
            render("attendance", new EventForms.EventView(target, "Event", "1 May 2026", options)))
        .contains("name=\"attended\"");
    assertThat(render("course-findings", new CourseForms.FindingsView(target, options)))
        .contains("name=\"findings\"");
    assertThat(render("participants", target)).contains("name=\"list\"");
    assertThat(
            render("themes", new RecommendationThemesForm.View(target, "Text", options, List.of())))
        .contains("name=\"themes\"");
  }

  @Test
  void a_finding_added_from_an_audits_report_leads_back_to_the_section_that_lists_it() {
    CaseView audit =
        CasePageFixture.matters()
            .filter(fixture -> AuditReportTemplate.of(fixture.type).isPresent())
            .findFirst()
            .orElseThrow()
            .view();
    LearningTarget fromReport =
        new LearningTarget(
            new CaseLearning(audit, Themes.DEFAULT, List.of(review), List.of()),
            review,
            FindingForm.FROM_REPORT,
            "");

    assertThat(
            render(
                "finding",
                new FindingForm.View(
                    fromReport, Optional.empty(), true, false, options, options, List.of())))
        .contains("form=report-finding", "/audit/report/sections/analysis\">Back to the report");
    assertThat(fromReport.urlAfter(TestPageRenderer.formData("kind", "good")))
        .endsWith("/sections/strengths");
    assertThat(target.backUrl()).endsWith("/actions");
  }
}
