package org.candour.application.reporting.smallnumbers;

import java.util.Collection;
import java.util.List;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.domain.form.Field;
import org.candour.domain.learning.Theme;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.summary.ReviewSummary;

/**
 * The small-number rule, for counts that describe people: age, sex, ethnicity and type of harm.
 * Counts from 1 to 4 are withheld in public copies ({@link #PROTECTED}) and from readers who may
 * not open the cases ({@link #forReader}). Decisions, timeliness, actions and money never pass
 * through it.
 */
public enum SmallNumbers {
  EXACT,
  PROTECTED;

  /** The smallest count above zero that is never withheld for its own sake. */
  public static final int THRESHOLD = 5;

  /** Explains withheld numbers below a chart or table. */
  public static final String NOTE =
      "Numbers from 1 to 4 are withheld (* in a chart), with any others from which they could be worked out.";

  public static SmallNumbers of(boolean opensEveryCase) {
    return opensEveryCase ? EXACT : PROTECTED;
  }

  /** Returns the rule for a reader of figures about these cases. */
  public static SmallNumbers forReader(ReviewSummaries summaries, Collection<ReviewSummary> cases) {
    return cases.stream().allMatch(summaries::canSee) ? EXACT : PROTECTED;
  }

  /** Returns the rule for the number of reviews that found a theme. */
  public SmallNumbers forTheme(Theme theme) {
    return theme.describesPeople() ? this : EXACT;
  }

  /**
   * Returns the rule for the answers to a coded question. Any answer in a case describes its
   * subject, whatever the policy says; one in a matter does if it is marked as personal.
   */
  public SmallNumbers forAnswers(ReviewType askedIn, Field question) {
    return askedIn.isMatter() && !question.personal() ? EXACT : this;
  }

  /** Returns a count that is not part of any total that the reader sees. */
  public Count count(long count) {
    return this == PROTECTED && isSmall(count) ? Count.FEW : Count.exact(count);
  }

  /** Whether a median or share of this many cases may be shown. */
  public boolean allowsStatisticOf(long cases) {
    return cases > 0 && (this == EXACT || cases >= THRESHOLD);
  }

  /** Returns part of a total, such as those on time. It is withheld if the remainder is small. */
  public Count part(long part, long total) {
    return breakdown(List.of(part, total - part)).get(0);
  }

  /**
   * Returns the sum of counts that the reader can also request separately, such as years. It is
   * withheld if any of them is small, since the difference between two requests would reveal it.
   */
  public Count pooled(List<Long> parts) {
    long sum = parts.stream().mapToLong(Long::longValue).sum();
    boolean revealing = this == PROTECTED && parts.stream().anyMatch(SmallNumbers::isSmall);
    return revealing && !isSmall(sum) ? Count.WITHHELD : count(sum);
  }

  /** Returns counts whose total the reader may know. */
  public List<Count> breakdown(List<Long> counts) {
    return table(List.of(counts)).get(0);
  }

  /** Returns the cells of a table whose row and column totals the reader may know. */
  public List<List<Count>> table(List<List<Long>> rows) {
    return table(rows, rows);
  }

  /**
   * Returns the cells of a table for a reader who can open some of the cases, and so could subtract
   * them.
   *
   * @param unseen how many in each cell the reader cannot open
   */
  public List<List<Count>> table(List<List<Long>> rows, List<List<Long>> unseen) {
    if (this == EXACT || rows.isEmpty()) {
      return rows.stream().map(row -> row.stream().map(Count::exact).toList()).toList();
    }
    return new CellSuppression(rows, unseen).apply();
  }

  public static boolean isSmall(long count) {
    return count > 0 && count < THRESHOLD;
  }
}
