package org.candour.application.reporting.figures;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.candour.domain.body.Register;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;

/**
 * A review, or one of its actions, that a figure counts.
 *
 * @param day the date that puts it in the period
 */
public record CountedRow(ReviewSummary review, Optional<ActionSummary> action, LocalDate day) {

  public CountedRow(ReviewSummary review, LocalDate day) {
    this(review, Optional.empty(), day);
  }

  /** Returns the name of the agency that owns its action. */
  public String owner(Register register) {
    return action
        .map(ActionSummary::agency)
        .filter(id -> !id.isEmpty())
        .map(register::agencyName)
        .orElse("No single agency");
  }

  /** Returns the reviews whose date falls in a period. */
  public static List<CountedRow> dated(
      List<ReviewSummary> reviews,
      ReportPeriod period,
      Function<ReviewSummary, Optional<LocalDate>> date) {
    return reviews.stream()
        .flatMap(
            review ->
                date
                    .apply(review)
                    .filter(period::contains)
                    .map(day -> new CountedRow(review, day))
                    .stream())
        .toList();
  }

  /** Returns the actions that have a date, by the given rule. */
  public static List<CountedRow> actions(
      List<ReviewSummary> reviews, Function<ActionSummary, Optional<LocalDate>> date) {
    List<CountedRow> rows = new ArrayList<>();
    for (ReviewSummary review : reviews) {
      for (ActionSummary action : review.actions()) {
        date.apply(action)
            .ifPresent(day -> rows.add(new CountedRow(review, Optional.of(action), day)));
      }
    }
    return rows;
  }

  public static List<CountedRow> matching(List<CountedRow> rows, Predicate<CountedRow> wanted) {
    return rows.stream().filter(wanted).toList();
  }
}
