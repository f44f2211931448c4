package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Values.user;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reporting.board.BoardOverview;
import org.candour.application.reporting.periodreports.PeriodReportService;
import org.candour.application.reporting.periodreports.PeriodReportView;
import org.candour.application.reporting.periodreports.ReportKey;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.fixture.ManualClock;
import org.candour.deploy.fixture.TestNode;
import org.candour.document.write.chart.Chart;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("database")
@Tag("long")
@DisplayName("The whole demo, seeded on an awkward day")
class DemoAnyDayTest {
  private static final TenantUser MANAGER = user("mk-together", "grace-adeyemi");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2027-12-31T23:59:59.700Z", // New Year's Day begins while the first partnership is written
        "2035-03-31T23:30:00Z" // Sunday 1 April, 00:30 in summer time, with no known bank holidays
      })
  void is_complete_and_has_something_to_show(Instant start) throws Exception {
    InstantSource clock = new ManualClock(start, Duration.ofMillis(1));
    try (InstallationFixture installation = InstallationFixture.create()) {
      DemoPartnershipWriter writer =
          new DemoPartnershipWriter(
              null, installation.store(), InstallationFixture.TEXTS, clock, TestNode.STORAGE);

      assertThat(
              DemoUser.partnerships(DemoUser.everyone()).stream()
                  .flatMap(partnership -> writer.write(partnership).stream()))
          .isEmpty();

      Casework casework = installation.at(clock.instant());
      DemoRolesTest.assertWorkIsWaiting(casework, start);
      assertThat(casework.partnerships().of(new PersonId("imran-qureshi"))).hasSize(4);
      DemoFixture demo = new DemoFixture(installation, clock.instant());
      assertThat(new DemoInquorateMeeting(casework, demo.seeder).find()).isPresent();
      new DemoCredibility(demo).assertAll();
      assertOverviewHasFigures(casework);
      assertLastYearsReportHasFigures(casework);
      DemoDeathReviewTest.assertUnderWay(casework);
    }
  }

  private static void assertOverviewHasFigures(Casework casework) {
    BoardOverview overview = casework.boardOverview().view(MANAGER, Optional.empty()).orElseThrow();

    // timeliness counts one year's decisions, and there are none on its first day
    Optional<String> lastYear = Optional.of(overview.year().previous().id());
    Chart timeliness =
        casework.boardOverview().view(MANAGER, lastYear).orElseThrow().topics().timeliness();
    assertThat(
            List.of(
                overview.topics().liveReviews(),
                overview.topics().actions(),
                overview.topics().themes(),
                timeliness))
        .allSatisfy(chart -> assertThat(chart.rows()).as(chart.topic()).isNotEmpty());
  }

  private static void assertLastYearsReportHasFigures(Casework casework) {
    PeriodReportService reports = casework.periodReports();
    PeriodReportView report =
        reports.list(MANAGER).stream()
            .filter(summary -> summary.state() == PeriodReportView.State.DRAFT)
            .flatMap(
                summary ->
                    reports
                        .view(MANAGER, new ReportKey(summary.type().id(), summary.period().id()))
                        .stream())
            .findFirst()
            .orElseThrow();
    LocalDate today = LondonTime.dayOf(casework.now());
    assertThat(report.period().last()).isBetween(today.minusYears(1), today.minusDays(1));
    assertThat(report.sections())
        .flatMap(PeriodReportView.Section::tables)
        .filteredOn(table -> !table.rows().isEmpty())
        .hasSizeGreaterThan(3);
  }
}
