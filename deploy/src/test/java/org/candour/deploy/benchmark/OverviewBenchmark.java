package org.candour.deploy.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.time.LocalDate;
import java.time.Month;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.candour.application.Casework;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.history.HistoryRepository;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reporting.board.BoardOverviewService;
import org.candour.application.reporting.periodreports.ReportKey;
import org.candour.domain.learning.Theme;
import org.candour.domain.learning.Themes;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.summary.ActionSummary;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.rendering.TemplateRenderer;
import org.candour.web.reporting.board.BoardOverviewPage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Benchmarks the partnership overview and the annual report on 25 years of reviews: 15 imported and
 * 10 held as cases. It times the query and the page's template. Run by {@code deploy/measure
 * overview}.
 */
@DisplayName("Benchmark of the partnership overview")
@EnabledIfSystemProperty(named = "candour.measure", matches = "true")
class OverviewBenchmark {

  private static final int REVIEWS_A_YEAR = 40;
  private static final int IMPORTED_YEARS = 15;
  private static final int LIVE_YEARS = 10;
  private static final int ACTIONS_A_REVIEW = 8;
  private static final int WARM_UP = 5;
  private static final int RUNS = 11;

  private final TemplateRenderer templates = new TemplateRenderer();

  @Test
  void twenty_five_years() throws Exception {
    try (BenchmarkFixture fixture = BenchmarkFixture.create()) {
      try (Connection connection = BenchmarkFixture.connect()) {
        CaseRowsSnapshot.seed(
            connection, fixture.cases(), BenchmarkFixture.SMALL, LIVE_YEARS * REVIEWS_A_YEAR);
      }
      TenantUser unit = BenchmarkFixture.user(BenchmarkFixture.SMALL);
      fixture
          .store()
          .inTransactionWithRetry(
              tx -> {
                tx.repository(HistoryRepository.class).save(unit.partnership(), history());
                return true;
              });
      Casework casework = fixture.casework();
      long begin = System.nanoTime();
      overview(casework, unit);
      System.out.printf(
          "overview, first view with every summary to rebuild: %d ms%n",
          (System.nanoTime() - begin) / 1_000_000);
      measure("overview, business unit", () -> overview(casework, unit));
      measure(
          "overview, board member",
          () -> overview(casework, new TenantUser(unit.partnership(), new PersonId("karen-shaw"))));
      ReportKey report =
          new ReportKey(
              "annual-safeguarding-report",
              ReportPeriod.containing(today(), Month.APRIL, ReportPeriod.YEAR).previous().id());
      measure(
          "annual report, query only",
          () -> casework.periodReports().view(unit, report).orElseThrow());
    }
  }

  private String overview(Casework casework, TenantUser user) {
    BoardOverviewService.Position overview = casework.boardOverview().today(user).orElseThrow();
    return templates.render(
        "board/overview.vm",
        Map.of(
            "page",
            Page.of(overview.caller(), MenuSection.OVERVIEW, "Overview"),
            "view",
            BoardOverviewPage.of(overview),
            "csrf",
            Page.NO_FORM));
  }

  private static void measure(String what, Supplier<Object> work) {
    long[] millis = new long[WARM_UP + RUNS];
    long cpu = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    for (int run = 0; run < millis.length; run++) {
      long begin = System.nanoTime();
      assertThat(work.get()).isNotNull();
      millis[run] = (System.nanoTime() - begin) / 1_000_000;
    }
    long[] measured = Arrays.stream(millis).skip(WARM_UP).sorted().toArray();
    System.out.printf(
        "%s: median %d ms, slowest %d ms, mean CPU time in Java %d ms%n",
        what,
        measured[RUNS / 2],
        measured[RUNS - 1],
        (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - cpu)
            / 1_000_000
            / millis.length);
  }

  private static LocalDate today() {
    return LocalDate.now(LondonTime.LONDON);
  }

  private static List<PastReview> history() {
    List<Theme> themes = Themes.DEFAULT.all();
    List<PastReview> reviews = new ArrayList<>();
    for (int number = 0; number < IMPORTED_YEARS * REVIEWS_A_YEAR; number++) {
      LocalDate received = today().minusYears(1).minusDays(number * 365L / REVIEWS_A_YEAR);
      Optional<LocalDate> ended = Optional.of(received.plusMonths(8));
      List<PastItem> items = new ArrayList<>();
      for (int item = 0; item < 2 * ACTIONS_A_REVIEW; item++) {
        boolean action = item % 2 == 0;
        items.add(
            new PastItem(
                "%020d%06d".formatted(number, item),
                action ? PastItem.Kind.ACTION : PastItem.Kind.FINDING,
                String.valueOf(item),
                "",
                "Share concerns on the day.",
                List.of(themes.get((number + item) % themes.size()).id()),
                false,
                action
                    ? new PastItem.Progress(
                        "icb",
                        ActionSummary.Status.REPORTED_DONE,
                        ended,
                        ended,
                        Optional.empty(),
                        Optional.empty())
                    : PastItem.Progress.NONE,
                "",
                ""));
      }
      reviews.add(
          new PastReview(
              "9%025d".formatted(number),
              "OLD-" + number,
              "child-rapid-review",
              "",
              "lcspr",
              new PastReview.Dates(
                  received,
                  Optional.of(received.plusDays(18)),
                  Optional.empty(),
                  Optional.of(received.plusMonths(6)),
                  Optional.empty(),
                  ended),
              List.of(),
              "",
              "",
              today(),
              items));
    }
    return reviews;
  }
}
