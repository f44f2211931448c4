package org.candour.api.reporting.comparison;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.reporting.comparison.Elapsed;
import org.candour.application.reporting.comparison.PartnershipFigures;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.summary.ReviewSummary;

/**
 * What became of the referrals of some calendar years. A number that a blind audit hides is absent.
 */
public record OutcomesResponse(
    String type,
    List<String> types,
    int firstYear,
    int lastYear,
    List<String> notes,
    List<Figures> partnerships)
    implements JsonResponse {

  static OutcomesResponse of(
      String type, List<String> types, ReportPeriod period, List<PartnershipFigures> all) {
    return new OutcomesResponse(
        type,
        types,
        period.first().getYear(),
        period.last().getYear(),
        all.stream().anyMatch(PartnershipFigures::blind)
            ? List.of(Measure.HIDDEN_WHILE_BLIND)
            : List.of(),
        all.stream().map(each -> Figures.of(type, each.ofType(type))).toList());
  }

  private static Optional<Long> shown(long number) {
    return Optional.of(number);
  }

  /** One partnership's figures. */
  public record Figures(
      String partnership,
      String name,
      boolean exact,
      boolean leavesOut,
      Optional<Long> decided,
      Optional<Long> undecided,
      Optional<Long> imported,
      List<Share> outcomes,
      Timeliness decisions,
      Optional<PartnershipFigures.Limit> limit,
      TimeTaken toDecision,
      TimeTaken toSignOff,
      TimeTaken toPublication,
      Timeliness actions,
      List<Review> reviews) {

    static Figures of(String type, PartnershipFigures figures) {
      List<ReviewSummary> reviews = figures.figures().reviews();
      ReviewSummaries access = figures.summaries();
      int decided = figures.count(Measure.DECISIONS);
      Map<String, Long> outcomes = figures.outcomes();
      PartnershipFigures timed =
          figures.only(
              review ->
                  review.decision().isPresent()
                      && review.limit().flatMap(FirstLimit::met).isPresent());
      return new Figures(
          figures.partnership(),
          figures.name(),
          reviews.stream().allMatch(access::canSee),
          false,
          shown(decided),
          shown(figures.count(Measure.REFERRALS) - decided),
          shown(figures.only(ReviewSummary::imported).count(Measure.DECISIONS)),
          figures.categories(type).stream()
              .map(
                  category ->
                      new Share(
                          category,
                          figures.blind()
                              ? Optional.empty()
                              : shown(outcomes.getOrDefault(category, 0L))))
              .toList(),
          Timeliness.of(timed.count(Measure.ON_TIME), timed.count(Measure.LATE), decided),
          figures.limit(),
          TimeTaken.of(figures.toDecision()),
          TimeTaken.afterDecision(figures, ReviewSummary::signedOff),
          TimeTaken.afterDecision(figures, ReviewSummary::published),
          Timeliness.of(
              figures.count(Measure.ACTIONS_ON_TIME),
              figures.count(Measure.ACTIONS_LATE) + figures.count(Measure.ACTIONS_OVERDUE),
              reviews.stream().mapToInt(review -> review.actions().size()).sum()),
          reviews.stream().filter(access::canSee).map(access::forDisplay).map(Review::of).toList());
    }
  }

  public record Share(String outcome, Optional<Long> decisions) {}

  public record Timeliness(Optional<Long> onTime, Optional<Long> late, Optional<Long> unmeasured) {
    static Timeliness of(int onTime, int late, int total) {
      return new Timeliness(shown(onTime), shown(late), shown(total - onTime - late));
    }
  }

  public record TimeTaken(Optional<Long> reached, Optional<Long> medianDays) {
    static TimeTaken of(Elapsed elapsed) {
      return new TimeTaken(shown(elapsed.reached()), elapsed.roundedMedian());
    }

    static TimeTaken afterDecision(
        PartnershipFigures figures, Function<ReviewSummary, Optional<LocalDate>> point) {
      return figures.blind()
          ? new TimeTaken(Optional.empty(), Optional.empty())
          : of(
              Elapsed.of(
                  CountedRow.dated(
                      figures.figures().reviews(), figures.figures().period(), point)));
    }
  }

  /** A counted review that the caller may open. */
  public record Review(
      String reference,
      boolean imported,
      LocalDate received,
      Optional<String> outcome,
      Optional<Integer> taken,
      Optional<Boolean> onTime) {

    static Review of(ReviewSummary review) {
      return new Review(
          review.reference(),
          review.imported(),
          review.referred(),
          review.decision().map(ReviewSummary.Decision::label),
          review.limit().flatMap(FirstLimit::met).map(FirstLimit.Met::used),
          review.limit().flatMap(FirstLimit::onTime));
    }
  }
}
