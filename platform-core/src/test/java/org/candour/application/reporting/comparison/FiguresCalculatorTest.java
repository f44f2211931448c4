package org.candour.application.reporting.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.smallnumbers.Count;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.document.chart.Chart;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Northshire;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.progress.StatutoryClock;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The comparison's figures")
class FiguresCalculatorTest {

  private static final LocalDate TODAY = LocalDate.of(2026, 12, 1);
  private static final Years STANDARD = Years.standard(TODAY);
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
            Optional.of(decided),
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

  private static PartnershipFigures figures(
      List<ReviewSummary> rows, Years years, boolean forPaper, Predicate<ReviewSummary> open) {
    ReviewSummaries summaries =
        new ReviewSummaries(
            TODAY,
            rows,
            row -> open.test(row) ? ReviewSummaries.Access.OPEN : ReviewSummaries.Access.COUNTED);
    return new FiguresCalculator(CALLER, summaries, "kind", years, forPaper).calculate(false);
  }

  private static List<String> headlines(Years years, PartnershipFigures... all) {
    return new Comparison("kind", List.of(), years, TODAY, List.of(all))
        .charts().stream().map(Chart::headline).toList();
  }

  @Test
  void are_exact_for_a_reader_who_may_open_every_review() {
    PartnershipFigures pooled = figures(ROWS, STANDARD, false, row -> true);

    assertThat(figures(ROWS, new Years(2024, 1), false, row -> true).outcomes())
        .containsEntry("review", Count.exact(1));
    assertThat(pooled.decisions().text()).isEqualTo("9 of 16 on time");
    assertThat(pooled.actions().text()).isEqualTo("0 of 16 on time");
    assertThat(pooled.toPublication().median()).hasValue(120);
    assertThat(pooled.limit()).contains(new PartnershipFigures.Limit(15, "days"));
  }

  @Test
  void give_anyone_else_one_period_so_that_no_difference_reveals_a_review() {
    assertThat(figures(ROWS, STANDARD, false, row -> false).outcomes())
        .containsEntry("review", Count.exact(7));

    PartnershipFigures shorter = figures(ROWS, new Years(2026, 2), false, row -> false);

    assertThat(
            List.of(
                shorter.decided(),
                shorter.decisions().late(),
                shorter.actions().late(),
                shorter.toSignOff().reached()))
        .allMatch(Count::withheld);
    assertThat(shorter.outcomes().values()).allMatch(Count::withheld);
    assertThat(shorter.openable()).isEmpty();
  }

  @Test
  void cannot_be_reduced_to_one_review_by_subtracting_those_that_the_reader_opens() {
    PartnershipFigures figures =
        figures(ROWS, STANDARD, false, row -> row.received().getYear() > 2024);

    assertThat(List.of(figures.decided(), figures.decisions().late(), figures.decisions().onTime()))
        .allMatch(Count::withheld);
    assertThat(figures.outcomes().values()).allMatch(Count::withheld);
  }

  @Test
  void withhold_small_numbers_from_a_board_paper_and_its_headlines() {
    PartnershipFigures figures = figures(ROWS.subList(0, 11), STANDARD, true, row -> true);

    assertThat(
            figures.outcomes().get("review").withheld()
                && figures.outcomes().get("none").withheld())
        .isTrue();
    assertThat(headlines(STANDARD, figures).get(1))
        .isEqualTo("Some numbers of late decisions are withheld");
    assertThat(figures.openable()).isEmpty();
  }

  @Test
  void say_that_a_year_has_no_reviews_and_name_a_partnership_that_differs() {
    Years empty = new Years(2022, 1);

    assertThat(headlines(empty, figures(ROWS, empty, false, row -> true)))
        .containsOnly("No reviews in 2022");
    assertThat(
            headlines(
                STANDARD,
                figures(ROWS, STANDARD, false, row -> true),
                figures(reviews(10, 2026, "none", 10), STANDARD, false, row -> true)))
        .anyMatch(headline -> headline.endsWith("44% of decisions, against 0% elsewhere"))
        .anyMatch(headline -> headline.endsWith("missed its own limit in 7 of 16 decisions"));
  }

  @Test
  void a_board_paper_headlines_the_same_partnership_as_the_screen_or_none() {
    List<ReviewSummary> slow =
        Stream.of(reviews(15, 2026, "none", 10), reviews(7, 2026, "review", 20))
            .flatMap(List::stream)
            .toList();
    List<ReviewSummary> mixed =
        Stream.of(
                reviews(2, 2026, "none", 10),
                reviews(18, 2026, "review", 10),
                reviews(10, 2026, "other", 10))
            .flatMap(List::stream)
            .toList();

    assertThat(paperHeadlines(slow, mixed, reviews(3, 2026, "review", 10)).subList(0, 2))
        .satisfiesExactly(
            outcomes -> assertThat(outcomes).endsWith("chose none in 68% of decisions"),
            late -> assertThat(late).endsWith("missed its own limit in 7 of 22 decisions"));
    assertThat(paperHeadlines(slow, reviews(3, 2026, "review", 20)).get(1))
        .isEqualTo("Some numbers of late decisions are withheld");
  }

  @SafeVarargs
  private static List<String> paperHeadlines(List<ReviewSummary>... partnerships) {
    List<PartnershipFigures> screen = new ArrayList<>();
    List<PartnershipFigures> paper = new ArrayList<>();
    for (List<ReviewSummary> rows : partnerships) {
      screen.add(figures(rows, STANDARD, false, row -> true));
      paper.add(figures(rows, STANDARD, true, row -> true));
    }
    return new Comparison("kind", List.of(), STANDARD, TODAY, paper)
        .charts(new Comparison("kind", List.of(), STANDARD, TODAY, screen)).stream()
            .map(Chart::headline)
            .toList();
  }
}
