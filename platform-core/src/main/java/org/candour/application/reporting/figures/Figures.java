package org.candour.application.reporting.figures;

import java.time.LocalDate;
import java.time.Month;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.scrutiny.ReviewFigures.Concern;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;

/**
 * Counts each {@link Measure} for a period. Every page, paper and endpoint takes its totals from
 * here, and they do not depend on the reader: ask {@link ReviewSummaries} before showing a row.
 *
 * @param day the period's last day, or today if that is earlier
 * @param records the reviews and matters as they were on that day
 */
public record Figures(
    FullReviews fullReviews, ReportPeriod period, LocalDate day, List<ReviewSummary> records) {

  public static Figures of(Framework framework, ReviewSummaries summaries, ReportPeriod period) {
    ReviewSummaries atEnd = summaries.asAt(period.last());
    return new Figures(new FullReviews(framework), period, atEnd.day(), atEnd.includingConflicts());
  }

  /**
   * Returns the reporting year that contains a day. It begins in April unless the policy's reports
   * say otherwise.
   */
  public static ReportPeriod yearOf(Framework framework, LocalDate day) {
    Month begins =
        framework.matterTypes().stream()
            .flatMap(type -> PeriodReportTemplate.of(type).stream())
            .map(PeriodReportTemplate::yearBegins)
            .findFirst()
            .orElse(Month.APRIL);
    return ReportPeriod.containing(day, begins, ReportPeriod.YEAR);
  }

  /** Returns the figures for some of the records, such as those of one type. */
  public Figures only(Predicate<ReviewSummary> wanted) {
    return new Figures(fullReviews, period, day, records.stream().filter(wanted).toList());
  }

  /** Returns the figures for the type of review that has this name. */
  public Figures ofTypeNamed(String name) {
    return only(review -> review.typeName().equals(name));
  }

  public int count(Measure measure) {
    return rows(measure).size();
  }

  /** Returns what a measure counts. */
  public List<CountedRow> rows(Measure measure) {
    return switch (measure) {
      case REFERRALS -> referrals().dated(review -> Optional.of(review.received()));
      case CLOSED -> notHandedOver().dated(ReviewSummary::ended);
      case OPEN -> notHandedOver().atEnd(ReviewSummary::isRunning);
      case DECISIONS ->
          referrals()
              .dated(review -> review.decision().map(made -> made.day().orElse(review.received())));
      case ON_TIME -> referrals().dated(ReviewSummary::limitMetOn);
      case LATE -> referrals().dated(review -> review.limitMissedOn(day));
      case REVIEWS_UNDER_WAY -> full().atEnd(FullReviews::isUnderWay);
      case REVIEWS_CONCLUDED -> full().dated(FullReviews::concluded);
      case REVIEWS_PUBLISHED -> full().dated(ReviewSummary::published);
      case PASSED_ON -> passedOn();
      case CONTRIBUTIONS ->
          CountedRow.dated(
              only(ReviewSummary::isContribution).records,
              period,
              review -> Optional.of(review.received()));
      case DEADLINE_MISSED -> arising(Concern.LATE);
      case DEADLINE_OVERDUE -> outstanding(Concern.OVERDUE);
      case INQUORATE -> arising(Concern.INQUORATE);
      case DISSENT -> arising(Concern.DISSENT);
      case OVERRIDDEN -> arising(Concern.OVERRIDDEN);
      case EXTENDED -> arising(Concern.EXTENDED);
      case UNANSWERED -> outstanding(Concern.UNANSWERED);
      case ACTIONS_ON_TIME -> completed(true);
      case ACTIONS_LATE -> completed(false);
      case ACTIONS_COMPLETED -> actions().completed();
      case ACTIONS_NOT_COMPLETED -> actions().dropped();
      case ACTIONS_OPEN -> actions().inProgress();
      case ACTIONS_OVERDUE -> actions().overdue();
      case IMPACT_CHECKED ->
          CountedRow.actions(
              records,
              action ->
                  action.effect().map(ActionSummary.Effect::checked).filter(period::contains));
    };
  }

  /**
   * Says why the referrals that were on time or late do not add up to the decisions. Empty if they
   * are the same referrals.
   */
  public String timelinessCaveat() {
    Set<ReviewSummary> measured = reviewsIn(Measure.ON_TIME, Measure.LATE);
    Set<ReviewSummary> decided = reviewsIn(Measure.DECISIONS);
    Map<String, Long> leftOut =
        decided.stream()
            .filter(review -> !measured.contains(review))
            .collect(
                Collectors.groupingBy(this::whyUnmeasured, TreeMap::new, Collectors.counting()));
    long undecided = measured.stream().filter(review -> !decided.contains(review)).count();
    List<String> sentences = new ArrayList<>();
    if (!leftOut.isEmpty()) {
      sentences.add(
          leftOut.entrySet().stream()
              .map(why -> Plural.count(why.getValue(), "decision") + " " + why.getKey())
              .collect(Collectors.joining("; ", "Not counted: ", ".")));
    }
    if (undecided > 0) {
      sentences.add(
          "Also counted: "
              + Plural.count(undecided, "referral")
              + " with no decision in the period.");
    }
    return String.join(" ", sentences);
  }

  private Set<ReviewSummary> reviewsIn(Measure... measures) {
    return Stream.of(measures)
        .flatMap(measure -> rows(measure).stream())
        .map(CountedRow::review)
        .collect(Collectors.toSet());
  }

  private String whyUnmeasured(ReviewSummary review) {
    if (review.limit().isEmpty()) {
      return "without a time limit or an exact date";
    }
    return review.limitMetOn().or(() -> review.limitMissedOn(day)).isPresent()
        ? "whose time limit was met or missed in another period"
        : "whose time limit was still running";
  }

  public ActionGroups actions() {
    return ActionGroups.of(records, period, day);
  }

  public List<ReviewSummary> reviews() {
    return records.stream().filter(ReviewSummary::countsAsReview).toList();
  }

  /** Also has the public referrals that are waiting to become reviews. */
  public List<ReviewSummary> reviewsAndWaiting() {
    return only(row -> row.countsAsReview() || row.isWaiting()).records;
  }

  /** Such as "1 review led by another area"; empty if there were none. */
  public Optional<String> ledElsewhere() {
    return Optional.of(count(Measure.CONTRIBUTIONS))
        .filter(count -> count > 0)
        .map(count -> Plural.count(count, "review") + " led by another area");
  }

  /** Divides the referrals that met or missed their first time limit by how they then stood. */
  public Map<String, List<CountedRow>> timeliness() {
    Figures unmet = only(review -> review.limit().flatMap(FirstLimit::met).isEmpty());
    Map<String, List<CountedRow>> groups = new LinkedHashMap<>();
    groups.put("On time", rows(Measure.ON_TIME));
    groups.put(
        "Done late",
        only(review -> review.limit().flatMap(FirstLimit::met).isPresent()).rows(Measure.LATE));
    groups.put(
        "Overdue, not yet done",
        unmet.only(review -> review.limitStoppedOn().isEmpty()).rows(Measure.LATE));
    groups.put(
        "Closed while overdue",
        unmet.only(review -> review.limitStoppedOn().isPresent()).rows(Measure.LATE));
    return groups;
  }

  /** Returns the full reviews that were under way, and had missed the date set for completion. */
  public Set<ReviewSummary> fullReviewsPastDate(PartnershipData data) {
    return rows(Measure.REVIEWS_UNDER_WAY).stream()
        .map(CountedRow::review)
        .filter(review -> FullReviews.due(review, data).filter(day::isAfter).isPresent())
        .collect(Collectors.toSet());
  }

  /** A case is passed on once, however many reviews it has. */
  private List<CountedRow> passedOn() {
    Map<String, ReviewSummary> byCase = new LinkedHashMap<>();
    records.stream()
        .filter(review -> review.route().passedOn().isPresent())
        .forEach(review -> byCase.putIfAbsent(review.subject(), review));
    return CountedRow.dated(
        List.copyOf(byCase.values()), period, review -> review.route().passedOn());
  }

  private Figures full() {
    return only(
        review -> fullReviews.isStatutoryOrDiscretionary(review) && !isCountedJointly(review));
  }

  /** A joint review counts under each of its types, but once where both are counted together. */
  public boolean isCountedJointly(ReviewSummary review) {
    return FullReviews.joinsAnother(review)
        && records.stream()
            .filter(
                other ->
                    other.subject().equals(review.subject()) && !FullReviews.joinsAnother(other))
            .anyMatch(fullReviews::isStatutoryOrDiscretionary);
  }

  private Figures referrals() {
    return only(ReviewSummary::countsAsReferral);
  }

  private Figures notHandedOver() {
    return only(review -> review.route().handedOver().isEmpty());
  }

  private List<CountedRow> arising(Concern concern) {
    return oncePerReferral(
        dated(
            review ->
                review
                    .conduct()
                    .flatMap(
                        conduct ->
                            conduct.daysOf(concern).stream()
                                .filter(period::contains)
                                .findFirst())));
  }

  private List<CountedRow> outstanding(Concern concern) {
    return oncePerReferral(
        atEnd(
            review -> review.conduct().filter(conduct -> conduct.count(concern) > 0).isPresent()));
  }

  /** A chain of reviews is one referral, so only the first of its rows counts. */
  private List<CountedRow> oncePerReferral(List<CountedRow> rows) {
    Map<List<String>, CountedRow> byReferral = new LinkedHashMap<>();
    for (CountedRow row : rows) {
      ReviewSummary first = firstInChain(row.review());
      byReferral.putIfAbsent(List.of(first.subject(), first.review()), row);
    }
    return List.copyOf(byReferral.values());
  }

  /** A follow-on review counts from the day on which the one before it handed over. */
  private ReviewSummary firstInChain(ReviewSummary review) {
    if (!review.route().followsOn()) {
      return review;
    }
    return records.stream()
        .takeWhile(other -> !other.equals(review))
        .filter(
            other ->
                other.subject().equals(review.subject())
                    && other.route().handedOver().equals(Optional.of(review.received())))
        .findFirst()
        .map(this::firstInChain)
        .orElse(review);
  }

  private List<CountedRow> completed(boolean onTime) {
    return CountedRow.matching(
        actions().completed(),
        row -> row.action().flatMap(ActionSummary::onTime).equals(Optional.of(onTime)));
  }

  private List<CountedRow> atEnd(Predicate<ReviewSummary> state) {
    return only(state).dated(review -> Optional.of(day));
  }

  private List<CountedRow> dated(Function<ReviewSummary, Optional<LocalDate>> date) {
    return CountedRow.dated(reviewsAndWaiting(), period, date);
  }
}
