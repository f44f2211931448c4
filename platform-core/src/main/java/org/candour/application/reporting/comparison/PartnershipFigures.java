package org.candour.application.reporting.comparison;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.candour.application.reporting.smallnumbers.Count;
import org.candour.domain.rule.Sentence;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.summary.ReviewSummary;

/**
 * One partnership's figures for a type of review and a period, as one reader may see them.
 *
 * @param exact whether the reader may open every counted review
 * @param leavesOut whether any case is closed to the reader, in whichever period, and so not
 *     counted
 * @param outcomes the number of decisions by what they count as; empty text if they are
 *     unclassified
 * @param imported how many of the decisions come from imported history
 * @param openable the counted reviews that the reader may open
 */
public record PartnershipFigures(
    String partnership,
    String name,
    boolean exact,
    boolean leavesOut,
    Count decided,
    Count undecided,
    Count imported,
    Map<String, Count> outcomes,
    Timeliness decisions,
    Optional<Limit> limit,
    Elapsed toDecision,
    Elapsed toSignOff,
    Elapsed toPublication,
    Timeliness actions,
    List<ReviewSummary> openable) {

  /** Those with no limit or no date, or not yet due, are {@code unmeasured}. */
  public record Timeliness(Count onTime, Count late, Count unmeasured) {

    /** Returns text such as "3 of 9 on time". */
    public String text() {
      if (onTime.withheld() || late.withheld()) {
        return "Withheld";
      }
      long total = onTime.value().getAsLong() + late.value().getAsLong();
      return total == 0 ? "None measured" : onTime.text() + " of " + total + " on time";
    }
  }

  /** The partnership's own time limit, with its unit in the plural. */
  public record Limit(int length, String unit) {}

  /** Calendar days from the referral, among the reviews that have reached a point. */
  public record Elapsed(Count reached, OptionalLong median) {

    public String text() {
      if (median.isPresent()) {
        return median.getAsLong() + " (of " + reached.text() + ")";
      }
      return reached.equals(Count.exact(0)) ? "None yet" : "Withheld";
    }
  }

  /** Whether there is known to be nothing to count. */
  public boolean hasNoDecisions() {
    return decided.equals(Count.exact(0));
  }

  /** Returns what a review's decision counts as in every partnership; empty text if nothing. */
  public static String outcomeOf(ReviewSummary review) {
    return review.decision().map(decision -> category(decision.concepts())).orElse("");
  }

  static String category(Set<String> concepts) {
    return concepts.stream().min(Comparator.naturalOrder()).orElse("");
  }

  public static String outcomeLabel(String category) {
    return category.isEmpty()
        ? "Other or not recorded"
        : Sentence.capitalise(category.replace('-', ' '));
  }

  /** Returns whether a review met its first time limit; empty until then, or if it has none. */
  public static Optional<Boolean> onTime(ReviewSummary review) {
    return review.limit().flatMap(FirstLimit::onTime);
  }
}
