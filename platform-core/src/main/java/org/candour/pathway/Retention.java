package org.candour.pathway;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.rule.Rule;

/**
 * How long a partnership keeps what is personal in its records. What it says nothing of is kept.
 *
 * @param cases for cases in which a review began
 * @param withoutReview for cases that were opened by mistake, or in which no review began
 * @param people for those who hold nothing in the partnership any more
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
   * One time for which something is kept.
   *
   * @param reviews the types of review that it is for; none: all that are named nowhere else
   */
  public record KeptFor(int months, List<String> reviews, Rule rule) {
    public KeptFor {
      reviews = List.copyOf(reviews);
    }

    /** The amount in words: 25 years. */
    public String words() {
      int count = months % YEAR == 0 ? months / YEAR : months;
      return count + (months % YEAR == 0 ? " year" : " month") + (count == 1 ? "" : "s");
    }

    /** The last day on which it is kept. */
    public LocalDate from(LocalDate end) {
      return end.plusMonths(months);
    }
  }

  /** Where a framework says nothing of it. */
  public static Retention notSet() {
    return new Retention(List.of(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** For a case with reviews of these types: the longest, and none where one of them has none. */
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
