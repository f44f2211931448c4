package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.agreeActions;
import static org.candour.deploy.fixture.Commands.agreed;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.NO;
import static org.candour.deploy.fixture.Values.YES;
import static org.candour.deploy.fixture.Values.date;
import static org.candour.deploy.fixture.Values.pastReview;
import static org.candour.deploy.fixture.Values.user;
import static org.candour.deploy.fixture.Values.words;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.candour.application.cases.matters.MatterView;
import org.candour.application.common.command.AddReviewUnderWay;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reporting.board.BoardOverview;
import org.candour.application.reporting.board.BoardOverviewService;
import org.candour.application.reporting.board.PaperBlock;
import org.candour.application.reporting.board.ReviewLog;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.comparison.PartnershipFigures;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.figures.Total;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.application.work.home.HomeView;
import org.candour.document.write.chart.Chart;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.PastStep;
import org.candour.web.reporting.board.BoardOverviewPage;
import org.candour.web.reporting.board.ReviewLogPage;
import org.candour.web.reporting.history.OpenActionsPage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The partnership overview")
class BoardOverviewTest {

  private static final TenantUser MK = user("mk-together", "grace-adeyemi");
  private static final TenantUser MEMBER = user("mk-together", "dev-sandhu");

  @AutoClose
  private static final ReportingFixture fixture =
      new ReportingFixture("mk-together", "kent", "stockport");

  private static final BoardOverviewService overviews = fixture.casework.boardOverview();

  @Test
  void omits_every_empty_part() {
    assertThat(page(user("stockport", "ben-yardley")))
        .contains("Nothing is overdue")
        .doesNotContain("Late or waiting", "to decide", "The last 12 months");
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

    assertThat(view(MEMBER, "2026-04").charts().toString())
        .contains("1 full review is under way")
        .doesNotContain(overview.topics().liveReviews().rows().get(0).get(0));
  }

  @Test
  void every_reader_has_the_same_totals_headlines_and_paper_for_publication() {
    BoardOverview whole = view(MK, "2026-04");
    for (String person : List.of("imran-qureshi", "helen-marsh", "karen-shaw", "dev-sandhu")) {
      TenantUser reader = user("mk-together", person);
      BoardOverview own = view(reader, "2026-04");

      assertThat(own.totals()).isEqualTo(whole.totals());
      assertThat(own.charts())
          .map(Chart::headline)
          .isEqualTo(whole.charts().stream().map(Chart::headline).toList());
      assertThat(own.topics().actions()).isEqualTo(whole.topics().actions());
    }
    assertThat(text(paper(MEMBER, true)))
        .isEqualTo(text(paper(MK, true)))
        .doesNotContain("MK-20", "RISK-");
  }

  @Test
  void home_and_the_actions_page_have_the_overviews_totals() {
    fixture.importWithOpenActions(MK, 2, "child-rapid-review", "lcspr", LocalDate.of(2025, 9, 1));
    HomeView chair = fixture.casework.home().view(user("mk-together", "karen-shaw")).orElseThrow();
    HomeView.Timeliness timeliness = chair.timeliness().orElseThrow();
    int overdue =
        fixture.casework.home().view(MK).orElseThrow().overdueActions().stream()
            .mapToInt(HomeView.AgencyCount::count)
            .sum();

    assertThat(overdue).isGreaterThan(2);
    assertThat(view(MK, "2026-04").totals())
        .contains(
            new Total(Measure.ACTIONS_OVERDUE, overdue),
            new Total(Measure.ON_TIME, timeliness.onTime()),
            new Total(Measure.LATE, timeliness.total() - timeliness.onTime()),
            overviews.overdueActions(MEMBER).orElseThrow());
    assertThat(overviews.overdueActions(user("mk-together", "nina-calloway"))).isEmpty();
  }

  @Test
  void the_board_paper_names_the_risk_and_lists_every_overdue_action() {
    String reference = view(MK, "2026-04").topics().liveReviews().rows().get(0).get(0);
    String name = CaseSubject.of(fixture.view(MK, reference).assessment().facts()).names().get(0);
    CaseCommand actions =
        agreeActions(
            agreed("Audit the rota.", "icb", ReportingFixture.TODAY),
            agreed("Write to the family of " + name, "icb", ReportingFixture.TODAY));
    fixture.onCase(MK, reference, actions, NOW.confirmingMatches("The owner must know."));
    fixture.advance(Duration.ofDays(1));
    String risk =
        fixture
            .casework
            .cases()
            .view(MK, "RISK-2026-0001")
            .flatMap(MatterView::of)
            .orElseThrow()
            .title();

    GeneratedPaper whole = paper(MK, false);
    GeneratedPaper restricted = paper(MEMBER, false);

    assertThat(text(whole))
        .contains(risk + " (RISK-2026-0001)", "Audit the rota.", "Not quoted")
        .doesNotContain(name);
    assertThat(page(MK)).contains("Audit the rota.", "Not quoted").doesNotContain(name);
    assertThat(overviews.paperWith(MK, "We remember " + name + "."))
        .asString()
        .contains("Remove the name");
    assertThat(text(restricted))
        .as("for the owner of these two actions")
        .contains("Audit the rota.", "Not quoted")
        .doesNotContain(name);
    assertThat(restricted.passages().get(0)).isEqualTo(whole.passages().get(0));
    assertThat(overdueDates(whole)).hasSize(overviews.overdueActions(MK).orElseThrow().count());
  }

  @Test
  void only_the_chair_or_the_business_unit_adds_the_chairs_text() {
    assertThat(text(done(overviews.paperWith(MK, "Finish these."))))
        .containsSubsequence(
            "The position",
            "From the chair",
            "Grace Adeyemi",
            "“Finish these.”",
            "This paper asks the board to",
            "The last 12 months",
            "How we count");
    assertThat(overviews.takesChairText(user("mk-together", "helen-marsh"))).contains(true);
    assertThat(overviews.paperWith(MK, "x".repeat(5_001))).asString().contains("Shorten");
    assertThat(overviews.paperWith(MEMBER, "All is well.")).isInstanceOf(Outcome.Refused.class);
  }

  @Test
  void a_members_board_paper_names_the_decisions_that_they_cannot_open() {
    assertThat(text(paper(user("mk-together", "owen-pritchard"), false)))
        .contains("This paper asks the board to", "Assurance risk (RISK-2026-0001)");
  }

  @Test
  void a_highlight_report_names_what_its_group_has_put_to_the_board() {
    assertThat(highlight("assurance-highlight-report"))
        .containsSubsequence("or the board to", "Consider the escalated risk", "RISK-2026-0001");
    assertThat(highlight("delivery-highlight-report")).doesNotContain("RISK-2026-0001");
  }

  private static String highlight(String type) {
    return text(fixture.periodReport(MK, type, "2026-04"));
  }

  @Test
  void withholds_a_rare_type_of_harm_but_no_practice_theme_or_timeliness() {
    LocalDate received = LocalDate.of(2015, 5, 5);
    fixture.importReviews(MK, 3, "child-rapid-review", "lcspr", received);
    PastReview harm = pastReview("OLD-H", "child-rapid-review", received, List.of("sexual-abuse"));
    fixture.installation.saveHistory(MK.partnership(), List.of(harm));

    assertThat(view(MK, "2015-04").topics().themes().rows())
        .contains(List.of("Sexual abuse", "0", "0", "1"));
    assertThat(
            List.of(
                view(MEMBER, "2015-04").toString(),
                overviews.paper(MK, Optional.of("2015-04"), true).orElseThrow().toString()))
        .allSatisfy(
            shown ->
                assertThat(shown)
                    .contains("3 of 3 ")
                    .containsAnyOf("came up in 3 reviews", "most common practice theme")
                    .doesNotContain("Sexual abuse", "OLD-"));
  }

  @Test
  void counts_a_referral_and_its_follow_on_review_once() {
    TenantUser unit = user("kent", "diane-whitlock");
    LocalDate received = LocalDate.of(2026, 5, 5);
    Value day = date(received);
    String agency = "county-council";
    ReferralCommand.Refer referral =
        new ReferralCommand.Refer(
            "rapid-review",
            agency,
            Map.of("child-name", words("Ola Finch"), "incident-on", day, "panel-notified", YES),
            Map.of());
    PastStep decided =
        new PastStep("decision", false, received.plusDays(7), Optional.of("lcspr"), Map.of());
    String reference =
        done(fixture
                .casework
                .underWay()
                .add(
                    unit,
                    new AddReviewUnderWay(
                        referral, received, List.of(decided), List.of(), Optional.empty()),
                    NOW))
            .reference();
    List<Total> once =
        Stream.of(Measure.REFERRALS, Measure.DECISIONS, Measure.OPEN, Measure.REVIEWS_UNDER_WAY)
            .map(measure -> new Total(measure, 1))
            .toList();
    assertThat(view(unit, "2026-04").totals()).containsAll(once);

    fixture.onCase(
        unit,
        reference,
        new ReviewCommand.OpenReview(
            "practice-review",
            agency,
            Map.of("panel-notified", NO),
            Map.of("why-criteria", words("The rapid review decided so."))));

    assertThat(view(unit, "2026-04").totals()).containsAll(once);
  }

  @Test
  void counts_a_conflict_of_interest_without_listing_it() {
    TenantUser director = user("mk-together", "helen-marsh");
    ReviewLog before = overviews.log(director, Optional.empty()).orElseThrow();
    String reference = before.entries().get(0).review().reference();
    fixture.declareConflict(MK, reference, director.person());

    ReviewLog after = overviews.log(director, Optional.empty()).orElseThrow();
    assertThat(after.entries()).hasSize(before.entries().size() - 1);
    assertThat(after.unopened()).isEqualTo(before.unopened() + 1);
    assertThat(after.totals()).isEqualTo(before.totals());
    assertThat(page(director) + view(director, "2026-04")).doesNotContain(reference);
  }

  @Test
  void the_review_log_lists_outcomes_and_endorsements() throws IOException {
    ReviewLog log = overviews.log(MK, Optional.empty()).orElseThrow();
    ByteArrayOutputStream workbook = new ByteArrayOutputStream();
    log.spreadsheet().writeTo(workbook);

    assertThat(fixture.render(log.caller(), "board/log.vm", ReviewLogPage.of(log)))
        .contains("Safeguarding Adult Review", "Scrutineer: awaited");
    assertThat(workbook.size()).isPositive();
    Function<String, Integer> rows =
        state ->
            (int) log.entries().stream().filter(row -> row.fullReview().startsWith(state)).count();
    assertThat(rows.apply("No")).isPositive();
    assertThat(log.totals())
        .contains(
            new Total(Measure.REVIEWS_CONCLUDED, rows.apply("Concluded in 2026 to 2027")),
            new Total(Measure.REVIEWS_UNDER_WAY, rows.apply("Under way")));
  }

  @Test
  void a_chair_sees_exact_figures_of_imported_history_but_none_of_its_text() {
    TenantUser chair = user("kent", "steven-barnes");
    TenantUser unit = user("kent", "diane-whitlock");
    fixture.importWithOpenActions(unit, 2, firstType(unit), "", LocalDate.of(2025, 9, 1));

    BoardOverview overview = view(chair, "2026-04");
    assertThat(overview.topics().actions().headline()).endsWith("owns all 2 overdue actions");
    assertThat(overview.topics().themes().headline()).contains("came up in 2 reviews");
    assertThat(page(chair) + view(chair, "2025-04"))
        .contains("2 actions from past reviews")
        .doesNotContain("OLD-", "/history");
    ReviewLog log = overviews.log(chair, Optional.empty()).orElseThrow();
    assertThat(fixture.render(log.caller(), "board/log.vm", ReviewLogPage.of(log)))
        .contains("Past review")
        .doesNotContain("OLD-", "/history");

    assertThat(page(unit)).contains("/history/", "Agree a protocol.");
    Caller manager = overviews.today(unit).orElseThrow().caller();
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
  void the_comparison_counts_an_overdue_action_of_a_review_that_ended_long_before() {
    Comparison.Choice all = Comparison.Choice.of(Comparison.ALL_TYPES);
    int before = compared(all).count(Measure.ACTIONS_OVERDUE);

    fixture.importWithOpenActions(MK, 1, "child-rapid-review", "lcspr", LocalDate.of(2005, 5, 1));

    assertThat(compared(all).count(Measure.ACTIONS_OVERDUE)).isEqualTo(before + 1);
  }

  private static PartnershipFigures compared(Comparison.Choice choice) {
    TenantUser scrutineer = user("mk-together", "imran-qureshi");
    return fixture
        .casework
        .comparisons()
        .compare(scrutineer, choice)
        .orElseThrow()
        .partnerships()
        .get(0);
  }

  @Test
  void the_comparison_counts_an_adult_decision_in_the_reporting_year_in_which_it_was_made() {
    fixture.importReviews(MK, 1, "adult-rapid-review", "sar", LocalDate.of(2022, 3, 31));
    Function<String, PartnershipFigures> in =
        year -> compared(new Comparison.Choice(year, "1", "adult review"));

    assertThat(List.of(Measure.REFERRALS, Measure.DECISIONS))
        .map(in.apply("2021-04")::count)
        .containsExactly(1, 0);
    assertThat(List.of(Measure.REFERRALS, Measure.DECISIONS))
        .map(in.apply("2022-04")::count)
        .containsExactly(0, 1);
  }

  @Test
  void the_stored_figures_follow_each_change_on_the_same_day() {
    Supplier<List<PaperBlock>> figures = () -> overviews.today(MK).orElseThrow().paper().figures();
    List<PaperBlock> before = figures.get();

    fixture.importReviews(MK, 1, "child-rapid-review", "lcspr", LocalDate.of(2025, 9, 1));
    List<PaperBlock> imported = figures.get();
    LocalDate due = ReportingFixture.TODAY.plusDays(7);
    fixture.onCase(MK, "MK-2026-0003", agreeActions(agreed("Audit.", "icb", due)));

    assertThat(imported).isNotEqualTo(before);
    assertThat(figures.get()).isNotEqualTo(imported);
  }

  private static GeneratedPaper paper(TenantUser user, boolean forPublication) {
    return overviews.paper(user, Optional.empty(), forPublication).orElseThrow();
  }

  private static String text(GeneratedPaper paper) {
    return paper.passages().stream()
        .filter(passage -> !(passage instanceof Passage.Picture))
        .toList()
        .toString();
  }

  private static List<String> overdueDates(GeneratedPaper paper) {
    return paper.passages().stream()
        .flatMap(
            passage ->
                passage instanceof Passage.StatusTable table && table.name().startsWith("Actions")
                    ? table.groups().stream()
                    : Stream.<Passage.StatusTable.Group>empty())
        .flatMap(group -> group.rows().stream())
        .filter(Passage.StatusTable.Row::urgent)
        .map(Passage.StatusTable.Row::date)
        .toList();
  }

  private static String firstType(TenantUser user) {
    return overviews.today(user).orElseThrow().caller().framework().caseTypes().stream()
        .filter(type -> !PastReviewSummariser.outcomes(type).isEmpty())
        .findFirst()
        .orElseThrow()
        .id();
  }

  private static BoardOverview view(TenantUser user, String year) {
    return overviews.view(user, Optional.of(year)).orElseThrow();
  }

  private static String page(TenantUser reader) {
    BoardOverviewService.Position overview = overviews.today(reader).orElseThrow();
    return fixture.render(overview.caller(), "board/overview.vm", BoardOverviewPage.of(overview));
  }
}
