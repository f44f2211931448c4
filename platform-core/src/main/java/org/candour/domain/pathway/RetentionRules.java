package org.candour.domain.pathway;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Rule;

/**
 * How long a partnership retains personal data. Data with no period set is retained indefinitely.
 *
 * @param cases the periods for cases in which a review began
 * @param withoutReview the period for cases opened by mistake or without a review
 * @param people the period for people who no longer have a role in the partnership
 */
public record RetentionRules(
    List<RetentionPeriod> cases,
    Optional<RetentionPeriod> withoutReview,
    Optional<RetentionPeriod> meetings,
    Optional<RetentionPeriod> people) {
  private static final int MONTHS_PER_YEAR = 12;

  public RetentionRules {
    cases = List.copyOf(cases);
  }

  /**
   * A retention period.
   *
   * @param reviews the review types it applies to; empty means all types not named elsewhere
   */
  public record RetentionPeriod(int months, List<String> reviews, Rule rule) {
    public RetentionPeriod {
      reviews = List.copyOf(reviews);
    }

    /** Formats the period, such as "25 years". */
    public String displayText() {
      int count = months % MONTHS_PER_YEAR == 0 ? months / MONTHS_PER_YEAR : months;
      return Plural.count(count, months % MONTHS_PER_YEAR == 0 ? "year" : "month");
    }

    /** Returns the last day of retention. */
    public LocalDate from(LocalDate end) {
      return end.plusMonths(months);
    }
  }

  /** Returns the rules for a framework that is silent on retention. */
  public static RetentionRules notSet() {
    return new RetentionRules(List.of(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Returns the longest period among these review types, or empty if any type has none. */
  public Optional<RetentionPeriod> ofCase(List<String> types) {
    if (types.isEmpty()) {
      return withoutReview;
    }
    List<Optional<RetentionPeriod>> each = types.stream().map(this::ofType).toList();
    return each.contains(Optional.<RetentionPeriod>empty())
        ? Optional.empty()
        : longest(each.stream().flatMap(Optional::stream));
  }

  /**
   * Returns the period that names a type of matter. The general period for cases does not apply.
   */
  public Optional<RetentionPeriod> ofMatter(String type) {
    return longest(
        cases.stream().filter(retentionPeriod -> retentionPeriod.reviews().contains(type)));
  }

  private Optional<RetentionPeriod> ofType(String type) {
    return ofMatter(type)
        .or(
            () ->
                longest(
                    cases.stream().filter(retentionPeriod -> retentionPeriod.reviews().isEmpty())));
  }

  private static Optional<RetentionPeriod> longest(Stream<RetentionPeriod> retentionPeriods) {
    return retentionPeriods.max(Comparator.comparingInt(RetentionPeriod::months));
  }
}
