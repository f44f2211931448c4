package org.candour.application.reporting.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.Month;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.document.write.chart.Chart;
import org.candour.document.write.chart.StackedBars;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.Northshire;
import org.candour.engine.RecordCopy;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.progress.StatutoryClock;
import org.candour.engine.scrutiny.ReviewFigures;
import org.candour.engine.scrutiny.ReviewFigures.Concern;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The comparison's figures")
class ComparisonTest {

  private static final LocalDate TODAY = LocalDate.of(2026, 12, 1);
  private static final Years STANDARD = years("", "").orElseThrow();
  private static final Caller CALLER =
      new Caller(
          new TenantUser(Northshire.FIRST.partnership(), new PersonId("mo")),
          "Mo",
          List.of(),
          Set.of(),
          false,
          true,
          Northshire.FIRST);

  /** Reviews that took this many days against a limit of 15, each with one overdue action. */
  private static List<ReviewSummary> reviews(int count, int year, String outcome, int days) {
    LocalDate received = LocalDate.of(year, 2, 1);
    LocalDate decided = received.plusDays(days);
    ActionSummary action =
        new ActionSummary(
            "a",
            false,
            Optional.empty(),
            "police",
            Optional.of(decided).map(DueDates::of),
            ActionSummary.Status.IN_PROGRESS,
            Optional.empty(),
            Optional.empty(),
            received,
            Optional.empty());
    return Collections.nCopies(
        count,
        new ReviewSummary(
            outcome,
            "NS-" + year,
            "review-1",
            ReviewSummary.Kind.REVIEW,
            "rapid",
            "Rapid",
            "kind",
            received,
            Optional.of(
                new ReviewSummary.Decision(
                    outcome, outcome, Set.of(outcome), Optional.of(decided))),
            Optional.of(
                new FirstLimit(
                    received,
                    received.plusDays(15),
                    StatutoryClock.Unit.DAY,
                    15,
                    Optional.of(new FirstLimit.Met(decided, days)))),
            Optional.of(received.plusDays(100)),
            Optional.of(received.plusDays(120)),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of(action)));
  }

  /** Only one review in 2024 had the second outcome. */
  private static final List<ReviewSummary> ROWS =
      Stream.of(
              reviews(9, 2026, "none", 10),
              reviews(6, 2025, "review", 20),
              reviews(1, 2024, "review", 20))
          .flatMap(List::stream)
          .toList();

  private static Optional<Years> years(String last, String count) {
    return Years.parse(
        last, count, ReportPeriod.containing(TODAY, Month.JANUARY, ReportPeriod.YEAR), TODAY);
  }

  private static PartnershipFigures figures(
      List<ReviewSummary> rows, Years years, ReviewSummaries.Access access) {
    ReviewSummaries summaries = new ReviewSummaries(TODAY, rows, row -> access);
    return new PartnershipFigures(
        CALLER,
        Figures.of(Northshire.FIRST, summaries, years.period()),
        summaries,
        false,
        Set.of());
  }

  private static List<Chart> charts(Years years, PartnershipFigures... all) {
    return new Comparison("kind", List.of(), years, TODAY, List.of(all)).charts();
  }

  @Test
  void are_the_same_for_every_reader_however_small_while_access_limits_the_rows() {
    Years year = years("2024", "").orElseThrow();
    PartnershipFigures open = figures(ROWS, year, ReviewSummaries.Access.OPEN);
    PartnershipFigures closed = figures(ROWS, year, ReviewSummaries.Access.CONFLICT);

    assertThat(charts(year, closed)).isEqualTo(charts(year, open));
    assertThat(charts(year, closed).get(1).rows().get(0)).endsWith("0", "1", "0", "20", "15 days");
    assertThat(closed.outcomes()).isEqualTo(Map.of("review", 1L));
    assertThat(open.listed(Measure.LATE)).hasSize(1);
    assertThat(closed.listed(Measure.LATE)).isEmpty();
  }

  @Test
  void head_the_counts_of_full_reviews_with_a_count() {
    List<ReviewSummary> published = reviews(2, 2025, "statutory-review", 10);
    Chart chart =
        charts(STANDARD, figures(published, STANDARD, ReviewSummaries.Access.OPEN)).get(2);

    assertThat(chart.headline()).contains("under way").doesNotContain("days");
    assertThat(chart.note()).contains("typically publishes 120 days");
  }

  @Test
  void draw_every_referral_that_was_on_time_or_late() {
    Chart chart = charts(STANDARD, figures(ROWS, STANDARD, ReviewSummaries.Access.OPEN)).get(1);

    assertThat(chart.plot().orElseThrow())
        .isInstanceOfSatisfying(
            StackedBars.class,
            plot ->
                assertThat(plot.bars().get(0).parts())
                    .map(StackedBars.Part::text)
                    .containsExactly("9", "7"));
  }

  @Test
  void give_each_type_its_own_row_and_limit() {
    ReviewSummary slow = RecordCopy.with(reviews(1, 2026, "none", 20).get(0), "typeName", "Adult");
    ReviewSummary untimed =
        RecordCopy.with(RecordCopy.with(slow, "typeName", "Local"), "limit", Optional.empty());
    List<ReviewSummary> rows = Stream.concat(ROWS.stream(), Stream.of(slow, untimed)).toList();

    Chart chart = charts(STANDARD, figures(rows, STANDARD, ReviewSummaries.Access.OPEN)).get(1);

    assertThat(chart.headline())
        .endsWith("the only “Adult” referral was not considered within 15 days");
    assertThat(chart.rows())
        .map(row -> String.join("|", row.subList(1, row.size())))
        .containsExactly(
            "Adult|0|1|0|20|15 days",
            "Local|Not measured|Not measured|Not measured|20|None",
            "Rapid|9|7|0|10|15 days");
    assertThat(((StackedBars) chart.plot().orElseThrow()).bars())
        .map(StackedBars.Bar::detail)
        .containsExactly("Adult", "Rapid");
  }

  @Test
  void head_the_outcomes_with_the_greatest_difference_and_never_with_a_sum() {
    PartnershipFigures usual = deciding(1, 3);

    assertThat(
            charts(STANDARD, usual, deciding(9, 3), deciding(2, 3), deciding(0, 1))
                .get(0)
                .headline())
        .matches("“None” was 75% of decisions in .+, and 0% to 40% elsewhere");
    assertThat(charts(STANDARD, usual, usual).get(0).headline()).startsWith("4 decisions made in ");
  }

  @Test
  void lead_with_the_outcome_of_the_headline_or_else_the_commonest() {
    PartnershipFigures usual = deciding(1, 9);

    assertThat(comparing(usual, deciding(5, 5), usual).leadingOutcome()).contains("none");
    assertThat(comparing(usual, usual).leadingOutcome()).contains("review");
    assertThat(comparing(deciding(0, 0)).leadingOutcome()).isEmpty();
  }

  private static Comparison comparing(PartnershipFigures... partnerships) {
    return new Comparison(Comparison.ALL_TYPES, List.of(), STANDARD, TODAY, List.of(partnerships));
  }

  @Test
  void head_the_outcomes_with_one_that_nobody_else_uses_only_if_no_other_differs() {
    PartnershipFigures ownOutcome =
        figures(
            Stream.concat(
                    reviews(12, 2026, "exercise", 10).stream(),
                    reviews(2, 2026, "none", 10).stream())
                .toList(),
            STANDARD,
            ReviewSummaries.Access.OPEN);

    assertThat(charts(STANDARD, ownOutcome, deciding(9, 3), deciding(2, 3)).get(0).headline())
        .startsWith("“None” was 75% of decisions");
    assertThat(charts(STANDARD, ownOutcome, deciding(0, 1)).get(0).headline())
        .matches("“Exercise” was 86% of decisions in .+, and 0% elsewhere");
  }

  @Test
  void name_every_partnership_in_a_tie_and_no_other() {
    Years year = years("2025", "").orElseThrow();
    List<ReviewSummary> rows =
        Stream.concat(
                reviews(3, 2024, "none", 800).stream(),
                reviews(2, 2025, "statutory-review", 20).stream())
            .toList();
    PartnershipFigures alder = named("Alder", rows, year);
    PartnershipFigures birch = named("Birch", rows, year);
    PartnershipFigures cedar = named("Cedar", reviews(1, 2025, "none", 10), year);

    List<Chart> charts = charts(year, alder, cedar, birch);

    assertThat(charts.get(1).headline())
        .startsWith(
            "On 31 December 2025, 3 “Rapid” referrals were overdue in each of Alder and Birch. ")
        .contains("In each of Alder and Birch, 0 of ")
        .doesNotContain("Cedar");
    assertThat(((StackedBars) charts.get(1).plot().orElseThrow()).bars())
        .map(StackedBars.Bar::detail)
        .containsExactly("Rapid, 3 still overdue", "Rapid", "Rapid, 3 still overdue");
    assertThat(charts.get(2).note()).startsWith("Alder and Birch each typically publish 120 days");
    assertThat(charts.get(3).headline()).startsWith("Alder and Birch each had ");
    assertThat(charts(year, alder, birch).get(0).headline())
        .isEqualTo("2 decisions made in each of Alder and Birch");
    assertThat(charts(year, alder, cedar).get(3).headline()).startsWith("Alder had ");
  }

  private static PartnershipFigures named(String name, List<ReviewSummary> rows, Years years) {
    PartnershipFigures own = figures(rows, years, ReviewSummaries.Access.OPEN);
    return new PartnershipFigures(
        RecordCopy.with(
            CALLER,
            "framework",
            RecordCopy.with(
                Northshire.FIRST,
                "edition",
                RecordCopy.with(Northshire.FIRST.edition(), "name", name))),
        own.figures(),
        own.summaries(),
        false,
        Set.of());
  }

  private static PartnershipFigures deciding(int none, int review) {
    return figures(
        Stream.concat(
                reviews(none, 2026, "none", 10).stream(),
                reviews(review, 2026, "review", 10).stream())
            .toList(),
        STANDARD,
        ReviewSummaries.Access.OPEN);
  }

  @Test
  void name_a_partnership_that_differs() {
    assertThat(
            charts(
                STANDARD,
                figures(ROWS, STANDARD, ReviewSummaries.Access.OPEN),
                figures(reviews(10, 2026, "none", 10), STANDARD, ReviewSummaries.Access.OPEN)))
        .map(Chart::headline)
        .anyMatch(
            headline ->
                headline.endsWith(", 9 of 16 “Rapid” referrals were considered within 15 days"))
        .anyMatch(headline -> headline.endsWith("had 16 overdue actions on 1 December 2026"));
  }

  @Test
  void add_no_time_limits_together_in_the_papers_key_figures() {
    Years year = years("2025", "").orElseThrow();
    Comparison comparison =
        new Comparison(
            "kind",
            List.of(),
            year,
            TODAY,
            List.of(figures(ROWS, year, ReviewSummaries.Access.OPEN)));

    assertThat(comparison.toPaper().passages())
        .filteredOn(Passage.KeyFigures.class::isInstance)
        .singleElement()
        .asString()
        .contains("caption=actions overdue on 31 December 2025")
        .doesNotContain("missed", "time limit");
  }

  @Test
  void show_a_referral_that_is_still_overdue_from_an_earlier_year() {
    Years year = years("2025", "").orElseThrow();
    Chart chart =
        charts(year, figures(reviews(3, 2024, "none", 800), year, ReviewSummaries.Access.OPEN))
            .get(1);

    assertThat(chart.headline())
        .startsWith("On 31 December 2025, 3 “Rapid” referrals were overdue in ");
    assertThat(chart.rows().get(0)).containsSequence("0", "0", "3");
  }

  @Test
  void leave_empty_sections_out_of_the_paper() {
    Years empty = years("2022", "").orElseThrow();
    Comparison comparison =
        new Comparison(
            "kind",
            List.of(),
            empty,
            TODAY,
            List.of(figures(ROWS, empty, ReviewSummaries.Access.OPEN)));

    assertThat(comparison.charts().get(0).headline())
        .isEqualTo("There were no referrals or decisions");
    assertThat(comparison.toPaper().passages()).noneMatch(Passage.Chapter.class::isInstance);
  }

  @Test
  void count_a_learning_review_whatever_it_was_referred_as_unless_the_reader_is_blind() {
    PartnershipFigures all =
        figures(
            Stream.concat(ROWS.stream(), reviews(2, 2026, "learning-review", 10).stream()).toList(),
            STANDARD,
            ReviewSummaries.Access.OPEN);

    assertThat(all.inCategory("learning review").count(Measure.REVIEWS_PUBLISHED)).isEqualTo(2);
    assertThat(
            new PartnershipFigures(CALLER, all.figures(), all.summaries(), true, Set.of())
                .inCategory("learning review")
                .count(Measure.REFERRALS))
        .isZero();
  }

  @Test
  void cover_only_the_periods_offered() {
    assertThat(years("2025-04", "2").map(Years::label)).contains("April 2024 to March 2026");
    assertThat(
            List.of(
                years("2027", ""),
                years("2020", ""),
                years("2026-13", ""),
                years("20", ""),
                years("", "4")))
        .allMatch(Optional::isEmpty);
  }

  @Test
  void give_the_mean_of_the_two_middle_times_as_the_median() {
    Elapsed elapsed = new Elapsed(List.of(60L, 10L, 50L, 20L, 40L, 30L));

    assertThat(elapsed.median()).contains(35.0);
    assertThat(new Elapsed(List.of(7L, 8L)).text()).isEqualTo("7.5");
    assertThat(elapsed.fourInFive()).contains(50L);
  }

  @Test
  void count_a_stored_deadline_as_overdue_once_it_passes_and_a_concern_when_it_arose() {
    ReviewSummary row = reviews(1, 2025, "none", 10).get(0);
    ReviewFigures conduct =
        new ReviewFigures(
            "",
            "",
            "kind",
            row.received(),
            Map.of(),
            Set.of(),
            0,
            Map.of(Concern.OVERDUE, List.of(TODAY), Concern.DISSENT, List.of(row.received())));
    List<ReviewSummary> rows = List.of(RecordCopy.with(row, "conduct", Optional.of(conduct)));

    assertThat(
            Stream.of("2025", "2026")
                .map(
                    year ->
                        figures(rows, years(year, "").orElseThrow(), ReviewSummaries.Access.OPEN)))
        .map(
            figures ->
                List.of(figures.count(Measure.DISSENT), figures.count(Measure.DEADLINE_OVERDUE)))
        .containsExactly(List.of(1, 0), List.of(0, 1));
  }
}
