package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.user;

import java.util.HashMap;
import java.util.Map;
import org.candour.api.reviews.reports.ReportResponse;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reviews.reports.ReportSending;
import org.candour.application.reviews.reports.ReportView;
import org.candour.deploy.RenderedPages;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormView;
import org.candour.web.reviews.reports.ReportEditorPage;
import org.candour.web.reviews.reports.ReportPage;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A report that is about to be sent")
class ReportToSendTest {
  private static final TenantUser UNIT = user("dudley", "angela-dunn");
  private static final String WARNING = "Check the decision before you send this report.";

  @AutoClose private static final DemoFixture demo = DemoFixture.withPeople("dudley");

  private static ReportView report(String reference) {
    return demo.casework.reports().view(UNIT, reference, REVIEW).orElseThrow();
  }

  private static String page(String reference) {
    ReportView report = report(reference);
    return RenderedPages.render(
        "reports/report.vm",
        Page.of(report.caseView().caller(), MenuSection.BUSINESS, "Report"),
        ReportPage.of(report, FormView.empty()));
  }

  @Test
  void has_a_warning_once_its_decision_is_in_doubt() {
    String reference = demo.runUntil(UNIT.partnership(), "Maisie Dunmore", line -> false);
    var signOff =
        new ReportCommand.SignOffReport(REVIEW, report(reference).submission().orElseThrow());
    done(demo.casework.reports().execute(user("dudley", "marie-lennox"), reference, signOff, NOW));
    assertThat(page(reference)).contains("Send the report").doesNotContain(WARNING);
    assertThat(ReportResponse.of(report(reference)).decisionDoubts()).isEmpty();

    withdrawPoliceArrival(reference);

    assertThat(page(reference))
        .containsSubsequence(
            WARNING, "/steps#again", "Send the report", "Record that the report was sent");
    assertThat(ReportResponse.of(report(reference)).decisionDoubts().orElseThrow())
        .isNotEmpty()
        .allSatisfy(doubt -> assertThat(Jsoup.parse(page(reference)).text()).contains(doubt));
  }

  @Test
  void has_the_warning_before_it_is_signed_off_and_after_it_is_sent() {
    String reference = demo.runUntil(UNIT.partnership(), "Maisie Dunmore", line -> false);
    withdrawPoliceArrival(reference);
    assertThat(page(reference))
        .contains("Not signed off yet", "Check the decision in this report.", "Not quorate");
    assertThat(ReportResponse.of(report(reference)).decisionDoubts()).isPresent();
    ReportView draft = report(reference);
    assertThat(
            RenderedPages.render(
                "reports/editor.vm",
                Page.of(draft.caseView().caller(), MenuSection.BUSINESS, "Report"),
                ReportEditorPage.of(draft, "what-happened")))
        .contains("Check the decision in this report.", "Not quorate");

    var signOff =
        new ReportCommand.SignOffReport(REVIEW, report(reference).submission().orElseThrow());
    done(demo.casework.reports().execute(user("dudley", "marie-lennox"), reference, signOff, NOW));
    ReportSending sending = ReportSending.of(report(reference)).orElseThrow();
    Map<String, Value> answers = new HashMap<>();
    sending.questions().stream()
        .filter(question -> question.field().kind() == FieldKind.YES_NO)
        .forEach(question -> answers.put(question.field().id(), new Value.YesNo(true)));
    done(demo.casework.cases().execute(UNIT, reference, sending.command(answers), NOW));

    assertThat(page(reference))
        .contains("The report has been sent", "Check the decision in this report.", "Not quorate")
        .doesNotContain(WARNING);
  }

  private static void withdrawPoliceArrival(String reference) {
    var sitting =
        demo.view(UNIT, reference).history().stream()
            .flatMap(entry -> entry.event().basedOnSitting().stream())
            .findFirst()
            .orElseThrow();
    long arrival =
        demo
            .casework
            .meetings()
            .view(UNIT, sitting.body(), sitting.meeting())
            .orElseThrow()
            .history()
            .stream()
            .filter(entry -> entry.event().toString().matches("Arrived.*jo-stanton.*"))
            .findFirst()
            .orElseThrow()
            .sequence();
    demo.atMeeting(
        UNIT, sitting.body(), sitting.meeting(), new AttendanceCommand.CorrectAttendance(arrival));
  }
}
