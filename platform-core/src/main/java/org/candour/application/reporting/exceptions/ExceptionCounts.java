package org.candour.application.reporting.exceptions;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.Figures;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.summary.ExceptionItem;
import org.candour.engine.summary.ExceptionItem.Kind;
import org.candour.engine.summary.ReviewSummary;

/**
 * The exceptions that arose in a period, whether owed or settled. They are the same for every
 * reader.
 *
 * @param reviews how many reviews were open at some time in the period, or had an exception in it
 * @param checked how many of them could have shown an exception of any kind
 * @param withException how many of them had one, apart from late returns
 * @param withEarlier how many of them ended the period with an earlier one unresolved, again apart
 *     from late returns
 * @param kinds every kind, in order
 * @param agencies those that owed a return, most late returns first
 */
public record ExceptionCounts(
    int reviews,
    int checked,
    int withException,
    int withEarlier,
    List<OfKind> kinds,
    List<OfAgency> agencies) {
  /** Says which reviews can show only one kind of exception. It has no full stop. */
  public static final String PARTLY_MEASURED =
      "For reviews taken from our earlier records, and referrals that were waiting to be accepted, we checked only the deadline for reaching an outcome";

  /** Stands in for exceptions, which reveal outcomes, while the reader is auditing blind. */
  public static final String HIDDEN_WHILE_BLIND =
      "Exceptions are hidden until you have revealed every case in your blind sample.";

  /** Says what is counted, beside the figures. */
  public static final String DEFINITION =
      "An exception is something that the board should know about. It does not mean that anyone"
          + " was at fault. We count the first time limit and national time limits, but not targets"
          + " or other local deadlines. A review can have several kinds. An exception stays after"
          + " the work is done, unless the record is corrected.";

  /**
   * The count of one kind.
   *
   * @param measured how many reviews could have shown it
   * @param reviews how many of those had it
   * @param details how many exceptions there were, by the label of their detail
   */
  public record OfKind(Kind kind, int measured, int reviews, Map<String, Integer> details) {

    public boolean isMeasured() {
      return measured > 0;
    }

    /** Returns the number of exceptions. Ask {@link #isMeasured} before showing it. */
    public int count() {
      return details.values().stream().mapToInt(Integer::intValue).sum();
    }

    public String countText() {
      return isMeasured() ? String.valueOf(count()) : CaseExceptions.NOT_MEASURED;
    }

    /** Such as "3 of 19". */
    public String shareText() {
      return isMeasured() ? reviews + " of " + measured : CaseExceptions.NOT_MEASURED;
    }

    /** Such as "Member 1, national Panel 1". */
    public String detailText() {
      return details.isEmpty()
          ? ""
          : Sentence.capitalise(
              details.entrySet().stream()
                  .map(detail -> detail.getKey() + " " + detail.getValue())
                  .collect(Collectors.joining(", ")));
    }
  }

  /** An agency's returns. One school or surgery counts under the policy's agency above it. */
  public record OfAgency(String name, int late, int returns) {}

  /** Counts the records of some figures, which may have been narrowed to one type of review. */
  public static ExceptionCounts of(Figures figures, Framework framework) {
    ReportPeriod period = figures.period();
    List<ReviewSummary> reviews =
        figures.reviewsAndWaiting().stream()
            .filter(
                review -> wasOpen(review, period) || arising(review, period).findAny().isPresent())
            .toList();
    return new ExceptionCounts(
        reviews.size(),
        count(reviews, review -> !review.exceptions().measured().isEmpty()),
        count(
            reviews,
            review -> arising(review, period).anyMatch(item -> item.kind() != Kind.RETURN_LATE)),
        count(
            reviews,
            review -> carried(review, period).anyMatch(item -> item.kind() != Kind.RETURN_LATE)),
        Stream.of(Kind.values()).map(kind -> ofKind(kind, reviews, period)).toList(),
        agencies(figures.reviews(), period, framework));
  }

  /** Returns a review's exceptions that count in a period. */
  public static Stream<ExceptionItem> arising(ReviewSummary review, ReportPeriod period) {
    return review.exceptions().items().stream().filter(item -> period.contains(item.arose()));
  }

  /** Returns those that arose before a period, and were still owed when it ended. */
  private static Stream<ExceptionItem> carried(ReviewSummary review, ReportPeriod period) {
    return review.exceptions().items().stream()
        .filter(item -> item.arose().isBefore(period.first()))
        .filter(item -> item.settlement().stream().allMatch(on -> on.day().isAfter(period.last())));
  }

  private static boolean wasOpen(ReviewSummary review, ReportPeriod period) {
    return !review.isWaiting() && review.ended().filter(period.first()::isAfter).isEmpty();
  }

  private static int count(List<ReviewSummary> reviews, Predicate<ReviewSummary> wanted) {
    return (int) reviews.stream().filter(wanted).count();
  }

  private static OfKind ofKind(Kind kind, List<ReviewSummary> reviews, ReportPeriod period) {
    Map<String, Integer> details = new LinkedHashMap<>();
    reviews.stream()
        .flatMap(review -> arising(review, period))
        .map(ExceptionItem::detail)
        .filter(detail -> detail.kind() == kind)
        .sorted()
        .forEachOrdered(detail -> details.merge(detail.label(), 1, Integer::sum));
    return new OfKind(
        kind,
        count(reviews, review -> review.exceptions().measured().contains(kind)),
        count(reviews, review -> arising(review, period).anyMatch(item -> item.kind() == kind)),
        details);
  }

  private static List<OfAgency> agencies(
      List<ReviewSummary> reviews, ReportPeriod period, Framework framework) {
    Map<String, Integer> late = new HashMap<>();
    Map<String, Integer> all = new TreeMap<>();
    for (ReviewSummary review : reviews) {
      arising(review, period)
          .filter(item -> item.kind() == Kind.RETURN_LATE)
          .forEach(item -> late.merge(item.owner().nameIn(framework), 1, Integer::sum));
      review.exceptions().timelyReturns().stream()
          .filter(timely -> period.contains(timely.sent()))
          .forEach(timely -> all.merge(timely.agency().nameIn(framework), 1, Integer::sum));
    }
    late.forEach((name, count) -> all.merge(name, count, Integer::sum));
    return all.entrySet().stream()
        .map(
            each ->
                new OfAgency(each.getKey(), late.getOrDefault(each.getKey(), 0), each.getValue()))
        .sorted(Comparator.comparingInt(OfAgency::late).reversed())
        .toList();
  }

  public OfKind of(Kind kind) {
    return kinds.stream().filter(each -> each.kind() == kind).findFirst().orElseThrow();
  }

  /** Returns how many reviews could have shown a missed time limit, but no other exception. */
  public int partlyChecked() {
    return checked - of(Kind.DEPARTURE).measured();
  }

  /**
   * Says which reviews were not fully checked, because a total would imply that they had no
   * exception. Empty if all of them were checked in the same way.
   */
  public String coverage() {
    List<String> sentences = new ArrayList<>();
    if (partlyChecked() > 0 && partlyChecked() < checked) {
      sentences.add(
          "%s. This applies to %d of the %d reviews."
              .formatted(PARTLY_MEASURED, partlyChecked(), checked));
    }
    if (checked > 0 && checked < reviews) {
      sentences.add(
          "We could not check "
              + Plural.count(reviews - checked, "more review")
              + " for any kind of exception.");
    }
    return String.join(" ", sentences);
  }

  public int lateReturns() {
    return agencies.stream().mapToInt(OfAgency::late).sum();
  }

  /** Returns how many returns were sent, or were late. */
  public int returns() {
    return agencies.stream().mapToInt(OfAgency::returns).sum();
  }

  /**
   * Such as "8 of 19 reviews had an exception, apart from late returns". An exception counts only
   * when it arises, so earlier ones are added, or a second year of neglect would read as clean.
   */
  public String headline() {
    if (reviews == 0) {
      return "No review was open";
    }
    if (kinds.stream().noneMatch(OfKind::isMeasured)) {
      return "Exceptions were not measured";
    }
    String share = withException + " of " + Plural.count(checked, "review");
    return withEarlier == 0
        ? share + " had an exception, apart from late returns"
        : share
            + " had a new exception, apart from late returns, and "
            + withEarlier
            + " had an earlier one still unresolved";
  }

  /**
   * Such as "Of 68 agency returns that came in or fell due, 9 were late or never sent"; empty if
   * there were none. A return that was closed before its date did neither.
   */
  public Optional<String> returnsHeadline() {
    return Optional.of(
            "Of "
                + Plural.count(returns(), "agency return")
                + " that came in or fell due, "
                + lateReturns()
                + Plural.choose(lateReturns(), " was", " were")
                + " late or never sent")
        .filter(any -> returns() > 0);
  }
}
