package org.candour.web.reviews.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.reports.ReportOpening;
import org.candour.application.reviews.reports.ReportSending;
import org.candour.application.reviews.reports.ReportView;
import org.candour.application.reviews.reports.SignerChoice;
import org.candour.application.reviews.reports.UncheckedText;
import org.candour.engine.reports.ReportStatus;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.steps.OutstandingReturnsWarning;
import org.candour.web.common.form.FormView;
import org.junit.jupiter.api.Test;

class SendingFormTest {
  @Test
  void names_everyone_whom_the_step_tells_and_what_it_records() {
    assertThat(form(CasePageFixture.overturned().view(), "ofsted-and-panel-told"))
        .contains("also notify Ofsted.", "recorded as “Ofsted and the national panel notified”");
  }

  @Test
  void names_the_agencies_whose_requests_it_will_close() {
    var fixture = CasePageFixture.withStep("stockport", "chair-decision").advance();
    String sending = "ofsted-and-panel-told";
    assertThat(form(fixture.view(), sending)).doesNotContain("will close");

    fixture.decide("panel-decision", "scr-consideration");
    var owing = OutstandingReturnsWarning.of(fixture.view());

    assertThat(owing).isNotEmpty();
    assertThat(form(fixture.view(), sending).lines().filter(line -> line.contains("will close")))
        .singleElement()
        .asString()
        .contains(owing.stream().map(name -> name.replace("'", "&#39;")).toList());
  }

  private static String form(CaseView view, String stepId) {
    var review = view.assessment().reviews().get(0);
    var template = review.type().report().orElseThrow();
    var status = ReportStatus.of(review.review(), view.history());
    var text = new UncheckedText(Map.of(), 0);
    var signers = new SignerChoice(List.of(), List.of(), Map.of());
    var report =
        new ReportView(
            view,
            review,
            template,
            status,
            new ReportOpening("", List.of(), Optional.empty(), List.of()),
            List.of(),
            true,
            false,
            text,
            signers);
    var step = review.type().step(stepId).orElseThrow();
    var forms = List.of(SendingForm.view(new ReportSending(report, step), FormView.empty()));
    var page = RecordCopy.with(ReportPage.of(report, FormView.empty()), "stage", "SIGNED");

    return TestPageRenderer.rendered("reports/report.vm", RecordCopy.with(page, "sending", forms));
  }
}
