package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.demo.ReportingFixture.user;
import static org.candour.deploy.publication.PublishingCase.done;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.board.BoardOverview;
import org.candour.application.reporting.board.BoardOverviewService;
import org.candour.application.reporting.board.ReviewLog;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.comparison.PartnershipFigures;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.engine.summary.ActionSummary;
import org.candour.web.reporting.board.BoardOverviewPage;
import org.candour.web.reporting.board.ReviewLogPage;
import org.candour.web.reporting.history.OpenActionsPage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The partnership overview")
class BoardOverviewTest {

  private static final TenantUser MK = user("mk-together", "grace-adeyemi");
  private static final TenantUser MEMBER = user("mk-together", "dev-sandhu");

  private static ReportingFixture fixture;
  private static BoardOverviewService overviews;

  @BeforeAll
  static void start() throws Exception {
    fixture = new ReportingFixture("mk-together", "kent", "stockport");
    overviews = fixture.casework.boardOverview();
  }

  @AfterAll
  static void stop() {
    fixture.close();
  }

  @Test
  void says_no_reviews_rather_than_zero_per_cent() {
    BoardOverview empty = view(user("stockport", "ben-yardley"), "2026-04");

    assertThat(page(empty))
        .contains(
            "No full reviews are under way", "No reviews reached a decision", "Import your history")
        .doesNotContain("0%");
  }

  @Test
  void is_not_for_agency_contacts_or_for_part_of_a_year() {
    assertThat(overviews.view(user("mk-together", "nina-calloway"), Optional.empty())).isEmpty();
    assertThat(overviews.view(MK, Optional.of("2025-05"))).isEmpty();
  }

  @Test
  void charts_each_live_review_against_its_target() {
    BoardOverview overview = view(MK, "2026-04");

    assertThat(overview.topics().liveReviews().rows())
        .hasSize(1)
        .allMatch(row -> row.get(0).startsWith("MK-") && !row.get(3).equals("Not set"));
    assertThat(page(overview))
        .contains(
            "Months since the decision to review",
            "To decide",
            "To challenge",
            "numbers are exact");
    assertThat(page(view(MEMBER, "2026-04")))
        .contains("Fewer than 5 full reviews are under way")
        .doesNotContain(overview.topics().liveReviews().rows().get(0).get(0));
  }

  @Test
  void draws_three_reviews_as_three_dots_only_for_a_reader_of_all_three() {
    fixture.importReviews(MK, 3, "child-rapid-review", "lcspr", LocalDate.of(2015, 5, 5));

    assertThat(
            view(user("mk-together", "imran-qureshi"), "2015-04")
                .topics()
                .timeliness()
                .toSvg()
                .orElseThrow()
                .split("<circle", -1))
        .hasSize(4);
    assertThat(view(MEMBER, "2015-04").charts().subList(1, 4))
        .allMatch(chart -> chart.rows().isEmpty());
    assertThat(overviews.paper(MK, Optional.of("2015-04"), false).orElseThrow().toString())
        .contains("3 of 3 reviews");
    assertThat(overviews.paper(MK, Optional.of("2015-04"), true).orElseThrow().toString())
        .doesNotContain("3 of 3", "OLD-", "MK-20", "Information sharing");
  }

  @Test
  void withholds_a_total_that_exceeds_the_annual_reports_by_one_child() {
    fixture.importReviews(MK, 6, "child-rapid-review", "lcspr", LocalDate.of(2005, 5, 5));
    assertThat(view(MEMBER, "2005-04").topics().themes().rows())
        .containsExactly(List.of("Information sharing", "0", "0", "6"));

    fixture.importReviews(MK, 1, "child-death-review", "found", LocalDate.of(2005, 5, 5));
    assertThat(view(MEMBER, "2005-04").topics().themes().rows()).isEmpty();
    assertThat(view(MK, "2005-04").topics().themes().rows())
        .containsExactly(List.of("Information sharing", "0", "0", "7"));
  }

  @Test
  void leaves_a_conflict_of_interest_out_of_every_number() {
    TenantUser director = user("mk-together", "helen-marsh");
    ReviewLog before = overviews.log(director, Optional.empty()).orElseThrow();
    String reference = before.entries().get(0).review().reference();
    done(
        fixture
            .casework
            .access()
            .execute(
                MK,
                reference,
                new AccessCommand.DeclareConflict(director.person(), "A neighbour."),
                CommandOptions.now()));

    ReviewLog after = overviews.log(director, Optional.empty()).orElseThrow();
    assertThat(after.entries()).hasSize(before.entries().size() - 1);
    assertThat(after.unopened()).isEqualTo(before.unopened());
    assertThat(page(view(director, "2026-04")))
        .doesNotContain(reference)
        .contains("conflict of interest is not counted");
  }

  @Test
  void the_review_log_lists_outcomes_and_endorsements() throws IOException {
    ReviewLog log = overviews.log(MK, Optional.empty()).orElseThrow();
    ByteArrayOutputStream workbook = new ByteArrayOutputStream();
    log.spreadsheet().writeTo(workbook);

    assertThat(fixture.render(log.caller(), "board/log.vm", ReviewLogPage.of(log)))
        .contains("Safeguarding Adult Review", "Scrutineer: awaited");
    assertThat(workbook.size()).isPositive();
  }

  @Test
  void a_chair_sees_exact_figures_of_imported_history_but_none_of_its_text() {
    TenantUser chair = user("kent", "steven-barnes");
    TenantUser unit = user("kent", "diane-whitlock");
    fixture.importReviews(
        unit, 2, firstType(unit), "", LocalDate.of(2025, 9, 1), ActionSummary.Status.IN_PROGRESS);

    BoardOverview overview = view(chair, "2026-04");
    assertThat(overview.topics().actions().headline()).endsWith("owns all 2 overdue actions");
    assertThat(overview.topics().themes().headline()).contains("came up in 2 reviews");
    assertThat(page(overview) + page(view(chair, "2025-04")))
        .contains("2 overdue actions")
        .doesNotContain("OLD-", "/history", "See the actions");
    ReviewLog log = overviews.log(chair, Optional.empty()).orElseThrow();
    assertThat(fixture.render(log.caller(), "board/log.vm", ReviewLogPage.of(log)))
        .contains("Past review")
        .doesNotContain("OLD-", "/history");

    assertThat(page(view(unit, "2026-04")))
        .contains("/history?actions")
        .doesNotContain("See the actions");
    Caller manager = view(unit, "2026-04").caller();
    assertThat(
            fixture.render(
                manager,
                "history/actions.vm",
                OpenActionsPage.of(
                    manager,
                    fixture.casework.history().withOpenActions(unit).orElseThrow(),
                    ReportingFixture.TODAY)))
        .contains("Agree a protocol.", "Overdue");
  }

  @Test
  void measures_a_decision_against_the_next_meeting_only_if_its_date_is_known() throws Exception {
    try (ReportingFixture own = new ReportingFixture("stockport")) {
      TenantUser unit = user("stockport", "ben-yardley");
      own.importReviews(unit, 1, firstType(unit), "malr", LocalDate.of(2026, 4, 7));
      List<ReviewLog.Entry> entries =
          own.casework.boardOverview().log(unit, Optional.empty()).orElseThrow().entries();

      assertThat(entries)
          .filteredOn(entry -> entry.review().imported())
          .extracting(ReviewLog.Entry::timeliness)
          .containsExactly("Not set");
      assertThat(entries)
          .filteredOn(
              entry -> entry.review().decided().isPresent() && entry.review().limit().isPresent())
          .isNotEmpty()
          .allMatch(entry -> entry.timeliness().equals("Met"))
          .allMatch(entry -> entry.review().limit().orElseThrow().length() > 1);
    }
  }

  @Test
  void the_comparison_counts_an_overdue_action_of_a_review_that_ended_long_before()
      throws Exception {
    try (ReportingFixture own = new ReportingFixture("stockport")) {
      TenantUser unit = user("stockport", "fiona-grant");
      IntSupplier overdue =
          () ->
              own.casework
                  .comparisons()
                  .compare(unit, Comparison.Choice.of(Comparison.ALL_TYPES))
                  .orElseThrow()
                  .partnerships()
                  .get(0)
                  .count(Measure.ACTIONS_OVERDUE);
      int before = overdue.getAsInt();

      own.importReviews(
          unit,
          1,
          "case-referral",
          "malr",
          LocalDate.of(2015, 5, 1),
          ActionSummary.Status.IN_PROGRESS);

      assertThat(overdue.getAsInt()).isEqualTo(before + 1);
    }
  }

  @Test
  void the_comparison_counts_an_adult_decision_in_the_reporting_year_in_which_it_was_made() {
    fixture.importReviews(MK, 1, "adult-rapid-review", "sar", LocalDate.of(2022, 3, 31));
    Function<String, PartnershipFigures> in =
        year ->
            fixture
                .casework
                .comparisons()
                .compare(
                    user("mk-together", "imran-qureshi"),
                    new Comparison.Choice(year, "1", "adult review"))
                .orElseThrow()
                .partnerships()
                .get(0);

    assertThat(List.of(Measure.REFERRALS, Measure.DECISIONS))
        .map(in.apply("2021-04")::count)
        .containsExactly(1, 0);
    assertThat(List.of(Measure.REFERRALS, Measure.DECISIONS))
        .map(in.apply("2022-04")::count)
        .containsExactly(0, 1);
  }

  private static String firstType(TenantUser user) {
    return view(user, "2026-04").caller().framework().caseTypes().stream()
        .filter(type -> !PastReviewSummariser.outcomes(type).isEmpty())
        .findFirst()
        .orElseThrow()
        .id();
  }

  private static BoardOverview view(TenantUser user, String year) {
    return overviews.view(user, Optional.of(year)).orElseThrow();
  }

  private static String page(BoardOverview overview) {
    return fixture.render(overview.caller(), "board/overview.vm", BoardOverviewPage.of(overview));
  }
}
