package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.demo.ReportingFixture.user;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.reporting.board.ExceptionResponse;
import org.candour.api.reporting.comparison.MeasuresResponse;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reporting.board.BoardOverviewService;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.exceptions.ExceptionCounts;
import org.candour.application.reporting.periodreports.ReportKey;
import org.candour.domain.criteria.Value;
import org.candour.engine.summary.ExceptionItem;
import org.candour.web.assurance.scrutiny.ExceptionsPage;
import org.candour.web.reporting.board.BoardOverviewPage;
import org.candour.web.reporting.comparison.ComparisonPage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The pages that show exceptions")
class ExceptionPagesTest {

  @AutoClose
  private static final ReportingFixture fixture = new ReportingFixture("mk-together", "kent");

  @Test
  void say_what_imported_reviews_cannot_show() {
    TenantUser unit = user("kent", "diane-whitlock");
    fixture.importReviews(unit, 2, "rapid-review", "lcspr", LocalDate.of(2025, 9, 1));
    Comparison comparison = comparison(unit);

    assertThat(overview(unit))
        .contains("0 of 2 reviews had an exception", "<b>Not measured</b>")
        .doesNotContain("What happened", "agency return", "<b>0</b>");
    assertThat(exceptions(unit)).contains("Time limit missed: 0", "Disagreement: Not measured");
    assertThat(comparison.exceptions().rows().get(0).subList(1, 3))
        .containsExactly("0%, 0 of 2", "Not measured");
    assertThat(
            MeasuresResponse.of(comparison)
                .partnerships()
                .get(0)
                .exceptions()
                .orElseThrow()
                .kinds())
        .filteredOn(kind -> kind.count().isPresent())
        .map(ExceptionResponse.Kind::kind)
        .containsExactly("limit-missed");
  }

  @Test
  void do_not_count_a_review_as_clear_if_nothing_could_be_checked() {
    try (ReportingFixture stockport = new ReportingFixture("stockport")) {
      TenantUser unit = user("stockport", "fiona-grant");
      stockport.importReviews(unit, 2, "case-referral", "single-agency", LocalDate.of(2025, 9, 1));

      ExceptionCounts counts =
          stockport
              .casework
              .comparisons()
              .compare(unit, Comparison.Choice.of(Comparison.ALL_TYPES))
              .orElseThrow()
              .partnerships()
              .get(0)
              .exceptions()
              .orElseThrow();

      int checked = counts.of(ExceptionItem.Kind.DEPARTURE).measured();
      assertThat(checked).isPositive().isEqualTo(counts.reviews() - 2);
      assertThat(counts.headline()).contains(" of " + checked + " review");
      assertThat(counts.coverage())
          .isEqualTo("We could not check 2 more reviews for any kind of exception.");
    }
  }

  @Test
  void count_a_missed_limit_at_once_and_name_it_to_the_board_when_it_is_done() throws Exception {
    TenantUser unit = user("mk-together", "grace-adeyemi");
    fixture.advance(Duration.ofDays(60));
    Comparison comparison = comparison(unit);
    String link = "scrutiny?years=2#limit-missed";

    assertThat(overview(unit))
        .contains(link, "First time limit", "late or never sent", "What counts as an exception")
        .contains("id=\"late\">Overview</h1>")
        .doesNotContain("Not yet done");
    assertThat(overview(user("mk-together", "dev-sandhu")))
        .as("for a member, who cannot open the Exceptions page")
        .contains("Time limit missed")
        .doesNotContain(link);
    assertThat(exceptions(unit))
        .containsSubsequence("id=\"limit-missed\"", "MK-2026-0002", "Not yet done", "Return late");
    assertThat(render(comparison, "scrutiny/comparison.vm", ComparisonPage.of(comparison)))
        .contains("each kind of exception", "measure=referrals");

    ReportKey annual = new ReportKey("annual-safeguarding-report", "2026-04");
    assertThat(fixture.casework.periodReports().paper(unit, annual).orElseThrow().toString())
        .containsPattern("This year we recorded [1-4] missed time limit")
        .contains("fewer than 5 late returns", "whether or not the decision was made in the period")
        .doesNotContain("MK-2026", "from an earlier year");

    ProgressCommand notify =
        new ProgressCommand.DoStep(
            "",
            "serious-incident-notification",
            Optional.empty(),
            Optional.empty(),
            Map.of("panel-reference", new Value.Text("NP-1")));
    assertThat(fixture.casework.cases().execute(unit, "MK-2026-0001", notify, CommandOptions.now()))
        .isInstanceOf(Outcome.Done.class);

    assertThat(overview(unit))
        .containsSubsequence(
            "1 review has new exceptions", "MK-2026-0001", "working days late", "Due 12 Jun,");
  }

  @Test
  void count_the_return_that_the_demo_shows_as_overdue() {
    try (ReportingFixture kent = new ReportingFixture("kent")) {
      Comparison comparison =
          kent.casework
              .comparisons()
              .compare(user("kent", "diane-whitlock"), Comparison.Choice.of(Comparison.ALL_TYPES))
              .orElseThrow();

      assertThat(ExceptionsPage.of(comparison, List.of()).kinds())
          .extracting(ExceptionsPage.Kind::heading)
          .contains("Return late: 1");
    }
  }

  @Test
  void do_not_call_a_second_year_of_neglect_clean() {
    try (ReportingFixture neglected = new ReportingFixture("mk-together")) {
      TenantUser unit = user("mk-together", "grace-adeyemi");
      neglected.advance(Duration.ofDays(500));
      BoardOverviewService.Position today =
          neglected.casework.boardOverview().today(unit).orElseThrow();
      ReportKey annual = new ReportKey("annual-safeguarding-report", "2027-04");

      assertThat(neglected.render(today.caller(), "board/overview.vm", BoardOverviewPage.of(today)))
          .contains("had an earlier one still unresolved");
      assertThat(neglected.casework.periodReports().paper(unit, annual).orElseThrow().toString())
          .contains("recorded no missed time limits", "from an earlier year was still unresolved");
    }
  }

  private static Comparison comparison(TenantUser reader) {
    return fixture
        .casework
        .comparisons()
        .compare(reader, Comparison.Choice.of(Comparison.ALL_TYPES))
        .orElseThrow();
  }

  private static String exceptions(TenantUser reader) {
    Comparison comparison = comparison(reader);
    return render(comparison, "scrutiny/exceptions.vm", ExceptionsPage.of(comparison, List.of()));
  }

  private static String render(Comparison comparison, String template, Object view) {
    return fixture.render(comparison.partnerships().get(0).caller(), template, view);
  }

  private static String overview(TenantUser reader) {
    BoardOverviewService.Position today =
        fixture.casework.boardOverview().today(reader).orElseThrow();
    return fixture.render(today.caller(), "board/overview.vm", BoardOverviewPage.of(today));
  }
}
