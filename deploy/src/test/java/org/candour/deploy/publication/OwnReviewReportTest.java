package org.candour.deploy.publication;

import static org.assertj.core.api.Assertions.assertThat;

import org.candour.application.reporting.periodreports.PeriodReportView;
import org.candour.application.reporting.periodreports.ReportKey;
import org.candour.deploy.admin.InstallationFixture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an annual report says about a type of review that it does not list. */
@Tag("database")
class OwnReviewReportTest {
  private static final String REPORT =
      """
        yearly:
          name: Annual report
          concept: report
          matter: "yes"
          reference prefix: ANNUAL
          register: Annual reports
          rule: NS-G-01
          referral: { rule: NS-G-01, by: manager }
          steps:
            write: { duty: Written, who: manager, rule: NS-G-01, asks: { report: { name: Report, takes: document, rule: NS-G-01 } } }
          period report: { for each: year, year begins: January, document: report, counts: [%s], sections: { work: { name: Our work, shows: referrals } } }
      """;
  private static final String TYPE =
      """
        %1$s:
          name: The %1$s review
          concept: learning review
          rule: NS-G-01
          referral: { rule: NS-G-01, facts: [child-name, born] }
          steps: { held: { duty: Review held, who: manager, rule: NS-G-01 } }
      """;

  private static InstallationFixture installation;

  @BeforeAll
  static void start() throws Exception {
    installation = InstallationFixture.create();
  }

  @AfterAll
  static void stop() {
    installation.close();
  }

  private static PeriodReportView reportCounting(String types) {
    PublishingCase review =
        new PublishingCase(
            installation,
            "",
            policy ->
                policy
                    + TYPE.formatted("first")
                    + TYPE.formatted("second")
                    + REPORT.formatted(types));
    return review
        .casework
        .periodReports()
        .view(review.user("mo"), new ReportKey("yearly", "2026-01"))
        .orElseThrow();
  }

  @Test
  void it_is_counted_with_the_only_type_listed() {
    PeriodReportView report = reportCounting("first");

    assertThat(report.table("work--referrals").orElseThrow().headline())
        .contains("received 1 referral");
    assertThat(report.definitions()).doesNotContain("leave out");
  }

  @Test
  void otherwise_the_report_says_that_it_is_left_out() {
    PeriodReportView report = reportCounting("first, second");

    assertThat(report.table("work--referrals").orElseThrow().headline())
        .doesNotContain("1 referral");
    assertThat(report.definitions()).contains("leave out “Appraisal”");
  }
}
