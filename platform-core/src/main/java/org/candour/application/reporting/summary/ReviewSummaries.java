package org.candour.application.reporting.summary;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.engine.summary.ReviewSummary;

/**
 * Every review and matter of a partnership as at one day, for one reader.
 *
 * <p>The rows include those that the reader may not open, so that totals are whole. Show a row, or
 * a small count of people, only where {@link #canSee} allows it, and its text only where {@link
 * #canOpen} does.
 */
public final class ReviewSummaries {
  private final LocalDate day;
  private final List<ReviewSummary> rows;
  private final Function<ReviewSummary, Access> access;

  /** What a reader may know of a row. */
  public enum Access {
    /** They read the review in full. */
    OPEN,
    /** They oversee reviews, so they see its dates and outcome, but none of its text. */
    WITHOUT_TEXT,
    /** It is in their totals, but they may not see it alone. */
    COUNTED,
    /**
     * They have a conflict of interest or a blind step in its case, so it is in their totals and
     * nothing else.
     */
    CONFLICT
  }

  /** Takes the rows back to the end of the day, and orders them by the date received. */
  public ReviewSummaries(
      LocalDate day, List<ReviewSummary> rows, Function<ReviewSummary, Access> access) {
    this.day = day;
    this.rows =
        rows.stream()
            .flatMap(row -> row.asAt(day).stream())
            .sorted(
                Comparator.comparing(ReviewSummary::referred)
                    .thenComparing(ReviewSummary::reference)
                    .thenComparing(ReviewSummary::review))
            .toList();
    this.access = access;
  }

  public LocalDate day() {
    return day;
  }

  /** Returns the same as at the end of an earlier day. Access stays as it is today. */
  public ReviewSummaries asAt(LocalDate earlier) {
    return earlier.isBefore(day) ? new ReviewSummaries(earlier, rows, access) : this;
  }

  /** Adds the cases of another reading by the same reader, on the same day. */
  public ReviewSummaries with(ReviewSummaries other) {
    Set<String> known = rows.stream().map(ReviewSummary::subject).collect(Collectors.toSet());
    return new ReviewSummaries(
        day,
        Stream.concat(
                rows.stream(), other.rows.stream().filter(row -> !known.contains(row.subject())))
            .toList(),
        row -> known.contains(row.subject()) ? access(row) : other.access(row));
  }

  /** Returns the live and imported reviews, without the matters. */
  public List<ReviewSummary> reviews() {
    return rows.stream().filter(ReviewSummary::countsAsReview).toList();
  }

  /** Returns every review and matter, for figures that must be the same whoever asks. */
  public List<ReviewSummary> includingConflicts() {
    return rows;
  }

  public Access access(ReviewSummary row) {
    return access.apply(row);
  }

  public boolean canOpen(ReviewSummary row) {
    return access(row) == Access.OPEN;
  }

  /** Returns whether the reader may see the row alone, and so exact numbers of such rows. */
  public boolean canSee(ReviewSummary row) {
    return canOpen(row) || access(row) == Access.WITHOUT_TEXT;
  }

  /** Returns a row for display. An imported reference is free text, which may include a name. */
  public ReviewSummary forDisplay(ReviewSummary row) {
    return canOpen(row) ? row : row.withReference("Past review");
  }

  /** Returns a review's name, which discloses its outcome only to a reader who can open it. */
  public String nameOf(ReviewSummary review) {
    return canOpen(review) ? review.name() : review.nameWithoutOutcome();
  }
}
