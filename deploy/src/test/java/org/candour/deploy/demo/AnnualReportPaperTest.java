package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.demo.ReportingFixture.user;
import static org.candour.deploy.fixture.Commands.erasure;
import static org.candour.deploy.publication.PublishingCase.done;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.PeriodReportCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.periodreports.PeriodReportView;
import org.candour.application.reporting.periodreports.QuotableFigure;
import org.candour.application.reporting.periodreports.ReportKey;
import org.candour.application.reporting.periodreports.ReportTable;
import org.candour.config.BundledFrameworks;
import org.candour.config.published.YamlPolicyTexts;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.ReportStyle;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.time.OnDate;
import org.candour.engine.summary.ActionSummary;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

@Tag("database")
@DisplayName("The annual report's paper")
class AnnualReportPaperTest {
  private static final TenantUser MK = user("mk-together", "grace-adeyemi");
  private static final TenantUser DUDLEY = user("dudley", "angela-dunn");

  private static ReportingFixture fixture;

  @BeforeAll
  static void start() throws Exception {
    fixture = new ReportingFixture("dudley", "mk-together", "stockport");
  }

  @AfterAll
  static void stop() {
    fixture.close();
  }

  @Test
  void has_no_empty_table_or_part_in_a_year_without_reviews() {
    GeneratedPaper paper = paper(DUDLEY, 2001);

    assertThat(paper.style().flatMap(ReportStyle::cover).orElseThrow().partners()).hasSize(3);
    assertThat(paper.passages())
        .startsWith(
            new Passage.Chapter("The year in brief", false),
            new Passage.Lead("We published no reviews this year."))
        .contains(new Passage.Contents())
        .doesNotHaveAnyElementsOfTypes(
            Passage.Table.class, Passage.Bars.class, Passage.KeyFigures.class);
    assertThat(paper.toString())
        .doesNotContain("None.", "National reforms", "Adults: reviews", "recorded");
  }

  @Test
  void shows_single_figures_for_children_and_adults_in_the_singular() {
    LocalDate received = LocalDate.of(2010, 5, 4);
    fixture.importPublished(
        DUDLEY, 1, "child-rapid-review", "cspr", received, ActionSummary.Status.REPORTED_DONE);
    fixture.importPublished(
        DUDLEY, 1, "safeguarding-adult-review", "sar", received, ActionSummary.Status.IN_PROGRESS);

    assertThat(paper(DUDLEY, 2010).toString())
        .containsSubsequence(
            "We published 2 reviews this year: 1 about children and 1 about adults. “Information sharing” was",
            "Children: reviews and learning",
            "We held 1 rapid review, which led to a child safeguarding practice review.",
            "We published 1 child safeguarding practice review]",
            "title=Maple",
            "By 31 March 2011, we had completed the only action",
            "Adults: reviews and learning",
            "[All agencies, 1, 0, 1, 0, 2]",
            "On 31 March 2011, 1 action was overdue",
            Measure.HOW_COUNTED)
        .doesNotContain("withheld", "fewer than", "Review 1", "OLD-", "We concluded");
  }

  @Test
  void gives_the_findings_and_intended_actions_of_a_review_that_spans_the_years_end() {
    fixture.importPublished(
        DUDLEY,
        1,
        "safeguarding-adult-review",
        "sar",
        LocalDate.of(2018, 9, 20),
        ActionSummary.Status.IN_PROGRESS);

    assertThat(paper(DUDLEY, 2018).toString())
        .containsSubsequence(
            "We published no reviews this year",
            "Published April 2019",
            "Concerns were not shared.",
            "We concluded 1 Safeguarding Adult Review.",
            "On 31 March 2019, 1 action was in progress",
            Measure.HOW_COUNTED)
        .doesNotContain("we had completed");
    assertThat(paper(DUDLEY, 2019).toString())
        .contains("By 31 March 2020, we had completed 0 of 1 action")
        .contains("We published 1 review this year", "We began the period with 1 open referral.")
        .doesNotContain("We concluded");
  }

  @Test
  void heads_its_reviews_with_all_that_it_describes() {
    for (LocalDate received : List.of(LocalDate.of(2015, 5, 4), LocalDate.of(2015, 9, 20))) {
      fixture.importPublished(
          DUDLEY, 1, "child-rapid-review", "cspr", received, ActionSummary.Status.REPORTED_DONE);
    }

    assertThat(paper(DUDLEY, 2015).toString())
        .containsSubsequence(
            new Passage.Heading("We published 1 child safeguarding practice review").toString(),
            "Published December 2015",
            new Passage.Heading("We also describe 1 review published since 31 March 2016")
                .toString(),
            "Published April 2016");
  }

  @Test
  void counts_the_actions_of_statutory_reviews_apart_from_those_of_other_outcomes() {
    LocalDate received = LocalDate.of(2003, 5, 4);
    fixture.importReviews(MK, 2, "adult-rapid-review", "sar", received);
    fixture.importReviews(MK, 1, "adult-rapid-review", "cle", received);
    fixture.importReviews(MK, 4, "child-rapid-review", "cle", received);
    fixture.importReviews(MK, 1, "adult-rapid-review", "sar", received.plusYears(1));

    assertThat(paper(MK, 2003).toString())
        .containsSubsequence(
            "We completed 4 actions from work other than statutory reviews.",
            "Action taken on the findings of safeguarding adults reviews",
            "We completed 2 actions from Safeguarding Adult Reviews, and 1 from other work.",
            "We completed all 7 actions");
    assertThat(paper(MK, 2004).toString())
        .contains("We completed 1 action from Safeguarding Adult Reviews.");
  }

  @Test
  void says_when_timeliness_could_not_be_measured() {
    TenantUser unit = user("stockport", "fiona-grant");
    fixture.importReviews(unit, 2, "case-referral", "malr", LocalDate.of(2025, 5, 6));
    ReportKey key = new ReportKey("partners-yearly-report", "2025-04");

    assertThat(fixture.casework.periodReports().paper(unit, key).orElseThrow().toString())
        .contains("We could not measure whether decisions were on time");
  }

  @Test
  void totals_only_the_money_that_was_approved_for_the_year() {
    String longName = "Partnership Trust of".repeat(10);
    JsonNode script = DemoDataFiles.read("reports").at("/records/mk-together");
    String agreed =
        script.toString().replace("$last-year", "2020/21").replace("The police", longName);
    run(MK, agreed);
    run(MK, agreed.replace("\"option\":\"agreed\"", "\"option\":\"revise\"").replace("T-4", "T-3"));

    GeneratedPaper paper = paper(MK, 2020);
    assertThat(paper.toString())
        .contains(
            "Contributions came to £316,000",
            "[" + longName + ", £48,000], [Total, £316,000]], totalled=true");
    assertThat(view(2020).gaps().toString()).contains("has not been approved");
    assertThat(List.of(paper(MK, 2021), paper(MK, 2026)).toString()).doesNotContain("£");

    String reference =
        view(2020)
            .table("money--agency-contributions")
            .orElseThrow()
            .lines()
            .get(0)
            .sources()
            .get(0)
            .review()
            .reference();
    CaseView matter = fixture.casework.cases().view(MK, reference).orElseThrow();
    long proposal =
        matter.history().stream()
            .filter(entry -> entry.event().answers().containsKey("contributions"))
            .findFirst()
            .orElseThrow()
            .sequence();
    Value other =
        new Value.Rows(
            List.of(
                Map.of(
                    "contributor",
                    new Value.Text("The council"),
                    "contribution",
                    new Value.Money(100))));
    done(
        fixture
            .casework
            .cases()
            .execute(
                MK,
                reference,
                new CorrectionCommand.Correct(proposal, "contributions", other),
                new CommandOptions(
                    EntryBasis.ACT,
                    Optional.empty(),
                    Optional.of("Mistyped."),
                    Optional.of(matter.tag()),
                    Optional.empty())));
    assertThat(paper(MK, 2020)).isEqualTo(paper);
    assertThat(view(2020).gaps().toString()).contains("changed after approval");
    assertThat(paper.toString()).doesNotContain("erased");

    fixture.demo.onCase(MK, reference, erasure(proposal, "contributions"));

    ReportTable erased = view(2020).table("money--agency-contributions").orElseThrow();
    assertThat(erased.lines()).isEmpty();
    assertThat(erased.toString())
        .contains("The amounts in 1 entry have been erased, so no total can be given.")
        .doesNotContain("no entries");
    assertThat(view(2020).gaps().toString()).contains("has been erased");
  }

  @Test
  void groups_its_sections_under_a_policy_without_parts() {
    TenantUser unit = user("kent", "diane-whitlock");
    String policy =
        new String(BundledFrameworks.text(unit.partnership()), StandardCharsets.UTF_8)
            .replaceAll("(?s) {6}strapline:.*?( {6}sections:)", "$1")
            .replaceAll("\\{ part: \\w+,", "{");
    YamlPolicyTexts texts =
        new YamlPolicyTexts() {
          @Override
          public Map<String, ByteString> bundled() {
            return Map.of("kent", ByteString.of(policy.getBytes(StandardCharsets.UTF_8)));
          }
        };
    new PartnershipProvisioner(fixture.installation.store(), texts, fixture.demo.clock)
        .open(unit.partnership());
    fixture.demo.seeder.addPeople(unit.partnership());
    fixture.importPublished(
        unit,
        1,
        "rapid-review",
        "lcspr",
        LocalDate.of(2010, 5, 4),
        ActionSummary.Status.REPORTED_DONE);

    assertThat(
            fixture
                .casework
                .periodReports()
                .paper(unit, new ReportKey("partners-yearly-report", "2010-04"))
                .orElseThrow()
                .passages())
        .containsSubsequence(
            new Passage.Heading("Independent scrutiny"),
            new Passage.Contents(),
            new Passage.Chapter("Our work this year", true),
            new Passage.Chapter("Reviews and learning", true),
            new Passage.Heading("Child safeguarding practice reviews"),
            new Passage.Words("We published 1 local child safeguarding practice review."),
            new Passage.Chapter("Actions and results", true));
  }

  @Test
  void the_editor_offers_figures_to_quote_but_no_ranking_of_themes() {
    fixture.importPublished(
        DUDLEY,
        2,
        "child-rapid-review",
        "cspr",
        LocalDate.of(2005, 5, 4),
        ActionSummary.Status.REPORTED_DONE);
    PeriodReportView report =
        fixture.casework.periodReports().view(DUDLEY, key(DUDLEY, 2005)).orElseThrow();

    assertThat(report.sections().toString()).contains("came up most often");
    assertThat(QuotableFigure.in(report))
        .extracting(QuotableFigure::text)
        .contains(
            "2 of 2 actions were completed.", "We published 2 child safeguarding practice reviews.")
        .noneMatch(text -> text.contains("came up most often"));
    assertThat(QuotableFigure.in(report)).extracting(QuotableFigure::id).doesNotHaveDuplicates();
  }

  @Test
  void calls_no_theme_the_most_common_while_another_is_withheld() {
    LocalDate received = LocalDate.of(2007, 5, 4);
    Optional<LocalDate> day = Optional.of(received.plusDays(7));
    fixture.importPublished(
        DUDLEY, 1, "child-rapid-review", "cspr", received, ActionSummary.Status.REPORTED_DONE);
    assertThat(paper(DUDLEY, 2007).passages()).contains(new Passage.Heading("Most common themes"));

    fixture.installation.saveHistory(
        DUDLEY.partnership(),
        List.of(
            new PastReview(
                "N".repeat(26),
                "OLD-N",
                "child-rapid-review",
                "",
                "cspr",
                new PastReview.Dates(received, day, day, day, day, day),
                List.of("neglect"),
                "",
                "",
                ReportingFixture.TODAY,
                List.of())));

    assertThat(paper(DUDLEY, 2007).toString())
        .containsSubsequence("Practice themes", "Information sharing: 1 review.")
        .doesNotContain("Most common themes", "Neglect");
  }

  @Test
  void says_what_was_on_time_and_draws_no_chart_of_one_bar() {
    fixture.importPublished(
        MK,
        6,
        "child-rapid-review",
        "lcspr",
        LocalDate.of(2012, 9, 20),
        ActionSummary.Status.IN_PROGRESS);

    assertThat(paper(MK, 2012).passages())
        .contains(
            new Passage.Words(
                "6 of 6 rapid reviews reached the national Panel within 15 working days of referral."),
            new Passage.Words("Information sharing: 6 reviews."))
        .doesNotHaveAnyElementsOfTypes(Passage.Bars.class);
  }

  private static void run(TenantUser unit, String scripts) {
    assertThat(
            fixture.demo.seeder.runScripts(
                unit.partnership(),
                new ObjectMapper()
                    .<JsonNode>valueToTree(
                        new Load(LoadSettings.builder().build()).loadFromString(scripts))))
        .isEmpty();
  }

  private static PeriodReportView view(int year) {
    return fixture.casework.periodReports().view(MK, key(MK, year)).orElseThrow();
  }

  private static GeneratedPaper paper(TenantUser unit, int year) {
    return fixture.casework.periodReports().paper(unit, key(unit, year)).orElseThrow();
  }

  @Test
  void a_waiting_referral_counts_as_received_open_and_late() {
    List<Integer> before = referralFigures();
    fixture
        .installation
        .store()
        .inTransactionWithRetry(
            tx -> {
              tx.repository(PublicReferralRepository.class)
                  .add(
                      DUDLEY.partnership(),
                      new PublicReferralRow(
                          "R-AAAA-AAAA",
                          "child-rapid-review",
                          9,
                          Instant.parse("2026-02-02T12:00:00Z"),
                          PublicReferralRow.State.WAITING,
                          false,
                          Optional.empty()),
                      new PublicReferralRepository.Content(
                          ByteString.utf8(
                              "{\"type\":\"child-rapid-review\",\"agency\":\"\",\"facts\":{},\"answers\":{}}"),
                          List.of(),
                          ""),
                      ByteString.utf8("waiting"),
                      Optional.empty());
              return true;
            });

    assertThat(referralFigures()).isEqualTo(before.stream().map(count -> count + 1).toList());
  }

  private static List<Integer> referralFigures() {
    List<ReportTable.Line> lines =
        fixture
            .casework
            .periodReports()
            .view(DUDLEY, key(DUDLEY, 2025))
            .orElseThrow()
            .sections()
            .stream()
            .flatMap(section -> section.tables().stream())
            .flatMap(table -> table.lines().stream())
            .toList();
    return Stream.of("Received", "Open at the end", "Overdue, not yet done")
        .map(
            label ->
                lines.stream()
                    .filter(line -> line.cells().get(0).equals(label))
                    .mapToInt(line -> Integer.parseInt(line.cells().get(1)))
                    .findFirst()
                    .orElse(0))
        .toList();
  }

  @Test
  void its_draft_is_read_whole_by_an_independent_chair_who_is_asked_for_a_section() {
    TenantUser unit = user("stockport", "fiona-grant");
    TenantUser chair = user("stockport", "judith-mayer");
    ReportKey key = new ReportKey("partners-yearly-report", "2002-04");
    LocalDate due = ReportingFixture.TODAY.plusMonths(1);
    fixture
        .casework
        .matters()
        .open(
            unit,
            key.type(),
            Map.of(
                "title",
                new Value.Text("The report"),
                PeriodReportTemplate.PERIOD_DATE,
                new Value.Moment(new OnDate(LocalDate.of(2002, 4, 1))),
                "report-due",
                new Value.Moment(new OnDate(due))),
            CommandOptions.now());
    fixture
        .casework
        .periodReports()
        .execute(
            unit,
            key,
            new PeriodReportCommand.RequestSection("scrutiny", chair.person(), due),
            CommandOptions.now());

    assertThat(fixture.casework.periodReports().view(chair, key).orElseThrow().sections())
        .hasSizeGreaterThan(1);
  }

  private static ReportKey key(TenantUser unit, int year) {
    return new ReportKey(
        unit.equals(MK) ? "annual-safeguarding-report" : "partnership-annual-report", year + "-04");
  }
}
