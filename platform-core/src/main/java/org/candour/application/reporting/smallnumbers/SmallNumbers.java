package org.candour.application.reporting.smallnumbers;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.domain.form.Field;
import org.candour.domain.learning.Theme;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.summary.ReviewSummary;

/**
 * The small-number rule, for counts that describe people: age, sex, ethnicity and type of harm.
 * Counts from 1 to 4 are withheld in public copies ({@link #PROTECTED}) and from readers who may
 * not open the cases ({@link #forReader}). Decisions, timeliness, actions and money never pass
 * through it. Other exceptions do so only in the annual report.
 */
public enum SmallNumbers {
  EXACT,
  PROTECTED;

  /** The smallest count above zero that is never withheld for its own sake. */
  public static final int THRESHOLD = 5;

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

  /**
   * Returns counts whose total the reader may know. The smallest of the others are withheld too,
   * and zeros last, until the total leaves each small count free to be anything from 1 to 4.
   */
  public List<Count> breakdown(List<Long> counts) {
    List<Count> shown = new ArrayList<>(counts.stream().map(Count::exact).toList());
    if (this == EXACT || counts.stream().noneMatch(SmallNumbers::isSmall)) {
      return shown;
    }
    List<Integer> order =
        IntStream.range(0, counts.size())
            .boxed()
            .sorted(
                Comparator.comparing((Integer index) -> counts.get(index) == 0)
                    .thenComparing(counts::get))
            .toList();
    int withheld = 0;
    long sum = 0;
    for (int index : order) {
      if (!isSmall(counts.get(index)) && withheld > 1 && sum - withheld >= THRESHOLD - 2) {
        break;
      }
      shown.set(index, Count.WITHHELD);
      withheld++;
      sum += counts.get(index);
    }
    return shown;
  }

  private static boolean isSmall(long count) {
    return count > 0 && count < THRESHOLD;
  }
}
