package org.candour.application.reporting.board;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.Month;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.PolicyWords;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.document.write.chart.Chart;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.Northshire;
import org.candour.engine.RecordCopy;
import org.candour.engine.TestDates;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.progress.StatutoryClock.Unit;
import org.candour.engine.summary.ReviewSummary;
import org.junit.jupiter.api.Test;

class TimelinessChartTest {

  private static final LocalDate RECEIVED = LocalDate.of(2026, 6, 1);
  private static final LocalDate DUE = LocalDate.of(2026, 6, 22);
  private static final Optional<FirstLimit.Met> MET = Optional.of(new FirstLimit.Met(DUE, 15));

  private static ReviewSummary review(String reference, Unit unit, Optional<FirstLimit.Met> met) {
    return new ReviewSummary(
        reference,
        reference,
        "review-1",
        ReviewSummary.Kind.REVIEW,
        "rapid",
        "Rapid",
        "kind",
        RECEIVED,
        Optional.empty(),
        Optional.of(new FirstLimit(RECEIVED, DUE, unit, 15, met)),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        List.of());
  }

  private static Chart chart(LocalDate day, ReviewSummary... reviews) {
    ReviewSummaries summaries =
        new ReviewSummaries(day, List.of(reviews), row -> ReviewSummaries.Access.OPEN);
    return new TimelinessChart(
            Figures.of(
                Northshire.FIRST,
                summaries,
                ReportPeriod.containing(day, Month.APRIL, ReportPeriod.YEAR)),
            summaries,
            TestDates.CALENDAR)
        .chart();
  }

  @Test
  void a_review_that_is_open_after_its_limit_is_late() {
    ReviewSummary done = review("A", Unit.WORKING_DAY, MET);
    ReviewSummary open = review("B", Unit.WORKING_DAY, Optional.empty());

    assertThat(chart(DUE, done, open).headline()).startsWith("The only ");
    Chart later = chart(DUE.plusDays(7), done, open);
    assertThat(later.headline()).startsWith("1 of 2 ");
    assertThat(later.rows())
        .contains(List.of("B", "20 working days so far", "15 working days", "Late"));
  }

  @Test
  void a_late_referral_is_overdue_only_until_it_is_screened_out() {
    LocalDate screened = DUE.plusDays(7);
    FirstLimit limit =
        new FirstLimit(
            RECEIVED, DUE, Unit.WORKING_DAY, 15, Optional.empty(), Optional.of(screened));
    ReviewSummary open =
        RecordCopy.with(
            review("B", Unit.WORKING_DAY, Optional.empty()), "limit", Optional.of(limit));
    ReviewSummaries summaries =
        new ReviewSummaries(
            screened.plusDays(7), List.of(open), row -> ReviewSummaries.Access.OPEN);
    Figures before =
        Figures.of(Northshire.FIRST, summaries, ReportPeriod.yearTo(screened.minusDays(1)));
    Figures after = Figures.of(Northshire.FIRST, summaries, ReportPeriod.yearTo(screened));

    assertThat(new PolicyWords(before).overdue()).hasSize(1);
    assertThat(before.timeliness().get("Overdue, not yet done")).hasSize(1);
    assertThat(new PolicyWords(after).overdue()).isEmpty();
    assertThat(after.timeliness().get("Closed while overdue")).hasSize(1);
    assertThat(chart(summaries.day(), open).rows())
        .containsExactly(List.of("B", "20 working days", "15 working days", "Late"));
    assertThat(
            new ReviewLog.Entry(
                    open, "", "No", Optional.empty(), true, summaries.day(), after.period())
                .timeliness())
        .isEqualTo("Missed");
  }

  @Test
  void never_adds_two_types_together_here_or_in_the_board_paper() {
    ReviewSummary adult =
        RecordCopy.with(review("B", Unit.DAY, Optional.empty()), "typeName", "Adult");
    ReviewSummary child = RecordCopy.with(review("A", Unit.WORKING_DAY, MET), "typeName", "Child");
    LocalDate day = DUE.plusDays(7);
    List<String> sentences =
        List.of(
            "The only “Adult” referral was not considered within 15 days",
            "The only “Child” referral was considered within 15 working days");
    Figures figures =
        Figures.of(
            Northshire.FIRST,
            new ReviewSummaries(day, List.of(adult, child), row -> ReviewSummaries.Access.OPEN),
            ReportPeriod.yearTo(day));

    assertThat(chart(day, adult, child).headline()).isEqualTo(String.join(". ", sentences));
    List<PaperBlock> blocks =
        new PaperFigures(Northshire.FIRST.register(), figures, Optional.empty())
            .timeliness()
            .toList();
    assertThat(blocks).map(PaperBlock::heading).isEqualTo(sentences);
    assertThat(blocks)
        .map(block -> block.rows().get(0))
        .containsExactly(List.of("On time", "0"), List.of("On time", "1"));
  }

  @Test
  void says_why_its_total_differs_from_the_decisions() {
    ReviewSummary open = decided(review("B", Unit.DAY, Optional.empty()), DUE);
    assertThat(chart(DUE, review("A", Unit.DAY, MET), open).note())
        .contains(
            "Not counted: 1 decision whose time limit was still running.",
            "Also counted: 1 referral with no decision in the period.");

    LocalDate nextYear = LocalDate.of(2027, 4, 2);
    assertThat(chart(nextYear, decided(review("A", Unit.DAY, MET), nextYear)).note())
        .isEqualTo("Not counted: 1 decision whose time limit was met or missed in another period.");
    assertThat(chart(DUE, decided(review("A", Unit.DAY, MET), DUE)).note())
        .doesNotContain("counted");
  }

  private static ReviewSummary decided(ReviewSummary review, LocalDate day) {
    return RecordCopy.with(
        review,
        "decision",
        Optional.of(new ReviewSummary.Decision("none", "None", Set.of(), Optional.of(day))));
  }
}
