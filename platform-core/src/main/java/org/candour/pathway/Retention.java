package org.candour.pathway;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.rule.Rule;

/**
 * How long a partnership retains personal data. Data with no period set is retained indefinitely.
 *
 * @param cases the periods for cases in which a review began
 * @param withoutReview the period for cases opened by mistake or without a review
 * @param people the period for people who no longer have a role in the partnership
 */
public record Retention(
    List<KeptFor> cases,
    Optional<KeptFor> withoutReview,
    Optional<KeptFor> meetings,
    Optional<KeptFor> people) {
  private static final int YEAR = 12;

  public Retention {
    cases = List.copyOf(cases);
  }

  /**
   * A retention period.
   *
   * @param reviews the review types it applies to; empty means all types not named elsewhere
   */
  public record KeptFor(int months, List<String> reviews, Rule rule) {
    public KeptFor {
      reviews = List.copyOf(reviews);
    }

    /** Formats the period, such as "25 years". */
    public String words() {
      int count = months % YEAR == 0 ? months / YEAR : months;
      return count + (months % YEAR == 0 ? " year" : " month") + (count == 1 ? "" : "s");
    }

    /** Returns the last day of retention. */
    public LocalDate from(LocalDate end) {
      return end.plusMonths(months);
    }
  }

  /** Returns the rules for a framework that is silent on retention. */
  public static Retention notSet() {
    return new Retention(List.of(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Returns the longest period among these review types, or empty if any type has none. */
  public Optional<KeptFor> ofCase(List<String> types) {
    if (types.isEmpty()) {
      return withoutReview;
    }
    List<Optional<KeptFor>> each = types.stream().map(this::ofType).toList();
    return each.contains(Optional.<KeptFor>empty())
        ? Optional.empty()
        : longest(each.stream().flatMap(Optional::stream));
  }

  private Optional<KeptFor> ofType(String type) {
    return longest(cases.stream().filter(one -> one.reviews().contains(type)))
        .or(() -> longest(cases.stream().filter(one -> one.reviews().isEmpty())));
  }

  private static Optional<KeptFor> longest(Stream<KeptFor> some) {
    return some.max(Comparator.comparingInt(KeptFor::months));
  }
}
