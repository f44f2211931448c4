package org.candour.application.reporting.figures;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.reporting.smallnumbers.SmallNumbers;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.engine.summary.ReviewSummary;

/**
 * The records that a set of figures is worked out from, and whom the figures are for.
 *
 * @param alsoGivenBy the parts for which the same figures are given elsewhere
 */
public record Viewpoint(
    ReviewSummaries summaries, Purpose purpose, Optional<Counting.Partition> alsoGivenBy) {

  public Viewpoint(ReviewSummaries summaries, Purpose purpose) {
    this(summaries, purpose, Optional.empty());
  }

  /** Whom figures are for. */
  public enum Purpose {
    /** The caller alone. */
    READER,
    /**
     * The public, as far as the caller may know: cases in which they have a conflict are left out.
     */
    PREVIEW,
    /** The public. The counts are the same whoever asks. */
    RELEASE
  }

  /** Tells a reader what every total leaves out, whether or not it applies to them. */
  public static final String CONFLICTS =
      "Any case in which you have a conflict of interest is not counted.";

  /** Returns the reviews and matters that are counted. */
  public List<ReviewSummary> rows() {
    return purpose == Purpose.RELEASE ? summaries.includingConflicts() : summaries.counted();
  }

  public List<ReviewSummary> reviews() {
    return rows().stream().filter(ReviewSummary::countsAsReview).toList();
  }

  public Viewpoint asAt(LocalDate day) {
    return new Viewpoint(summaries.asAt(day), purpose, alsoGivenBy);
  }

  public boolean canOpen(ReviewSummary row) {
    return summaries.canOpen(row);
  }

  public boolean canSee(ReviewSummary row) {
    return summaries.canSee(row);
  }

  /** Returns the rule for figures about these rows. */
  public Counting counting(List<CountedRow> population) {
    long unopened =
        purpose == Purpose.RELEASE
            ? 0
            : population.stream().filter(row -> !canSee(row.review())).count();
    return new Counting(
        this, SmallNumbers.of(purpose == Purpose.READER && unopened == 0), unopened, alsoGivenBy);
  }
}
