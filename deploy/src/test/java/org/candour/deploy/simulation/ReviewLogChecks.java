package org.candour.deploy.simulation;

import java.time.LocalDate;
import java.time.Month;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.reporting.board.ReviewLog;
import org.candour.application.reporting.figures.Measure;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.assessment.Delay;

/**
 * Compares each cell of the review log with the tally. A column that it does not know is a fault.
 */
record ReviewLogChecks(Reading reading) {

  void check(ReviewLog log) {
    for (ReviewLog.Entry entry : log.entries()) {
      TalliedReview review = reading.tally().review(entry.review().reference());
      for (String column : ReviewLog.COLUMNS) {
        // The tally has only the first sign-off, which a corrected report's cell gives in words.
        Object shown =
            column.equals("Signed off") && entry.signedOffAgain().isPresent()
                ? entry.review().signedOff().orElseThrow()
                : entry.cells().get(ReviewLog.COLUMNS.indexOf(column));
        tallied(review, column, entry.today(), log.year().last())
            .ifPresent(
                cell ->
                    reading.expectEqual(entry.review().reference() + " " + column, shown, cell));
      }
    }
    int unlisted = reading.counted(Measure.OPEN, Measure.CLOSED).size() - log.entries().size();
    reading.expectSentences(log.coverage().replace("not listed: " + unlisted + " review", ""));
  }

  private static Optional<String> tallied(
      TalliedReview review, String column, LocalDate today, LocalDate yearEnd) {
    return Optional.ofNullable(
        switch (column) {
          case "Reference", "Type", "Endorsement" -> null;
          case "Received" -> day(review.received);
          case "Decided" -> day(review.begunBy(yearEnd));
          case "Outcome" -> outcome(review, yearEnd);
          case "First time limit" -> limit(review, today);
          case "Signed off" -> day(review.signedOff);
          case "Published" ->
              review.isWithdrawn()
                  ? "Withdrawn on " + LondonTime.format(review.withdrawn)
                  : day(review.published);
          case "Full review" -> review.isFull() ? progress(review, today) : "No";
          case "Delays" ->
              review.delays.stream().map(Delay::periodText).collect(Collectors.joining("; "));
          default -> "no such column";
        });
  }

  private static String day(LocalDate day) {
    return day.equals(TalliedReview.NEVER) ? "" : day.toString();
  }

  private static String limit(TalliedReview review, LocalDate today) {
    if (review.limit.equals(TalliedReview.NEVER)) {
      return "Not set";
    }
    if (!review.limitMet.equals(TalliedReview.NEVER)) {
      return review.limitMet.isAfter(review.limit) ? "Missed" : "Met";
    }
    if (!review.closed.equals(TalliedReview.NEVER)
        || !review.screenedOut.equals(TalliedReview.NEVER)) {
      return review.closed.isAfter(review.limit) ? "Missed" : "Not measured";
    }
    return (today.isAfter(review.limit) ? "Overdue: was due " : "Due ")
        + LondonTime.format(review.limit);
  }

  private static String outcome(TalliedReview review, LocalDate yearEnd) {
    String decided =
        review
            .outcomeOn(yearEnd)
            .map(DecisionOption::label)
            .orElse(review.decided.equals(TalliedReview.NEVER) ? "" : "Not recorded");
    if (review.replaced.floorKey(yearEnd) != null) {
      decided += dated("First decided", review.decided, review.replaced.firstEntry().getValue());
    }
    if (review.replaced.higherKey(yearEnd) != null) {
      decided += dated("Decided again", review.replaced.lastKey(), review.outcome);
    }
    return review.passedOn.equals(TalliedReview.NEVER)
        ? decided
        : (decided.isEmpty() ? "" : decided + ". ")
            + "Passed to another area on "
            + LondonTime.format(review.passedOn);
  }

  private static String dated(String verb, LocalDate day, Optional<DecisionOption> outcome) {
    return ". %s on %s: %s".formatted(verb, LondonTime.format(day), outcome.orElseThrow().label());
  }

  private static String progress(TalliedReview review, LocalDate today) {
    if (review.concluded().equals(TalliedReview.NEVER)) {
      return review.closed.equals(TalliedReview.NEVER)
          ? "Under way"
              + review.missedBy(today).map(day -> ", was due " + LondonTime.format(day)).orElse("")
          : "Ended unfinished";
    }
    return "Concluded in "
        + ReportPeriod.containing(review.concluded(), Month.APRIL, ReportPeriod.YEAR).label();
  }
}
