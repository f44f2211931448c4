package org.candour.application.reporting.exceptions;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;

/**
 * The reviews whose exceptions were settled since the board last met, newest first.
 *
 * @param since the day of that meeting; empty if the board has not met
 * @param more whether older ones were left out, to keep the list short
 */
public record ExceptionList(Optional<LocalDate> since, List<Row> rows, boolean more) {

  /** The most reviews that are named. */
  public static final int MAX_ROWS = 10;

  /**
   * One review.
   *
   * @param path its page, below the partnership's; empty if the reader cannot open it
   */
  public record Row(
      String name, String reference, Optional<String> path, List<ExceptionLine> lines) {}

  /** Such as "3 reviews have new exceptions since the board met on 11 March 2027." */
  public String headline() {
    String count =
        rows.isEmpty()
            ? "No review has"
            : (more ? "More than " : "") + Plural.count(rows.size(), "review has", "reviews have");
    return count
        + " new exceptions"
        + since.map(day -> " since the board met on " + Sentence.day(day)).orElse("")
        + (more ? ". These are the newest." : ".");
  }
}
