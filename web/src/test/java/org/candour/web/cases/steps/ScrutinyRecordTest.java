package org.candour.web.cases.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.PageEvents.stepDone;
import static org.candour.web.TestPageRenderer.rendered;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.matters.MatterView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReportEvent.ReportFiguresFrozen;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.pathway.Step;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.overview.CaseOverviewBuilder;
import org.candour.web.cases.overview.CasePage;
import org.candour.web.cases.overview.MatterPage;
import org.candour.web.cases.returns.ReturnsPageBuilder;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The record of a scrutineer's audit")
class ScrutinyRecordTest {
  private static final String LINK = "/p/kent/scrutiny/audits/T-2026-0001/report\">Read the report";
  private static final LocalDate DAY = LocalDate.of(2026, 3, 1);
  private static final JournalEvent REPORT =
      new ScrutinyAuditEvent.ScrutinyReportSubmitted(
          DAY,
          DAY,
          Map.of(
              ScrutinyAuditEvent.CONCLUSIONS,
              new Value.Text("Sound."),
              ScrutinyAuditEvent.TOTALS,
              new Value.Rows(
                  List.of(
                      Map.of(
                          ScrutinyAuditEvent.LABEL, new Value.Text("Agreed"),
                          ScrutinyAuditEvent.RESULT, new Value.Text("2 of 3"))))));

  private final CasePageFixture audit =
      CasePageFixture.matters()
          .filter(matter -> matter.framework.partnership().value().equals("kent"))
          .filter(matter -> ScrutinyRules.reportStep(matter.type).isPresent())
          .findFirst()
          .orElseThrow();

  private static String recordPage(CaseView view) {
    CasePage overview =
        new CaseOverviewBuilder(view)
            .page(
                true,
                null,
                new ReturnsPageBuilder(view, Map.of(), Map.of(), true),
                Optional.empty());
    return rendered(
        "matters/matter.vm",
        MatterPage.of(MatterView.of(view).orElseThrow(), view, Set.of()).with(overview, view));
  }

  private List<String> history(JournalEvent event) {
    return history(audit.view(), event);
  }

  private static List<String> history(CaseView view, JournalEvent event) {
    JournalEntry first = view.history().get(0);
    JournalEntry entry =
        new JournalEntry(first.subject(), 99, first.metadata(), event, first.verdict());
    return view.formatter().of(entry).answers().stream()
        .map(answer -> answer.label() + " | " + answer.answer())
        .toList();
  }

  @Test
  void links_to_the_submitted_report_as_does_the_task_of_answering_it() {
    assertThat(recordPage(audit.view())).doesNotContain("Read the report");

    audit.with(REPORT);
    audit.reported(stepDone("review-1", "audit-submitted"));

    StepForm task =
        StepForm.of(
                audit.view(),
                new StepForm.Target("review-1", "audit-answered", "decide"),
                FormData.empty())
            .orElseThrow();
    assertThat(recordPage(audit.view())).contains(LINK);
    assertThat(TestPageRenderer.html(task.flow(NoticePanel::none, List::of).show())).contains(LINK);
    assertThat(CaseHeader.scrutinyReportUrl(audit.seenBy(audit.contactFor("education")))).isEmpty();
  }

  @Test
  void gives_the_results_and_recommendations_in_words() {
    assertThat(history(REPORT)).contains("Results | 1. Measure: Agreed; Result: 2 of 3.");
    assertThat(
            history(
                new ScrutinyAuditEvent.ScrutinyReportDrafted(
                    Map.of(ScrutinyAuditEvent.RECOMMENDATION + 1, new Value.Text("Meet sooner.")))))
        .containsExactly("Recommendation 1 | Meet sooner.");
  }

  @Test
  void gives_a_worksheet_in_the_words_of_its_questions() {
    Map<String, Value> answers =
        Map.of(
            ScrutinyRules.VERDICT_ID,
            new Value.Choice("partly"),
            "criteria-applied",
            new Value.YesNo(true));

    assertThat(history(new ScrutinyAuditEvent.WorksheetFiled("DAUD-1", answers)))
        .containsExactly(
            "Do you agree with the decision? | Partly agree",
            "Were the criteria applied correctly? | Yes");
  }

  @Test
  void gives_the_scrutineers_own_decision_by_its_label() {
    CasePageFixture sampled = CasePageFixture.rapidReview();
    Step.Decision decision = (Step.Decision) sampled.type.step("decision").orElseThrow();
    JournalEvent own =
        new ScrutinyAuditEvent.OwnDecisionRecorded(
            "DAUD-1", Map.of(ScrutinyAuditEvent.OWN_OPTION, new Value.Choice("lcspr")));

    assertThat(history(sampled.view(), own))
        .containsExactly(
            "Scrutineer’s own decision | " + decision.option("lcspr").orElseThrow().label());
  }

  @Test
  void names_the_frozen_tables_of_a_report() {
    Map<String, Value> answers =
        Map.of(
            ReportFiguresFrozen.TABLES,
            new Value.Rows(List.of(Map.of(ReportFiguresFrozen.TITLE, new Value.Text("Audits")))),
            ReportFiguresFrozen.QUOTATION + 1,
            new Value.Text("Meet sooner."));

    assertThat(history(new ReportFiguresFrozen("review-1", answers)))
        .containsExactly("Text quoted in a table | Meet sooner.", "Tables | 1. Title: Audits.");
  }
}
