package org.candour.api.reporting.comparison;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.comparison.PartnershipFigures;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.summary.ReviewSummary;

/** The comparison of outcomes and timeliness. A number that is withheld is absent. */
public record OutcomesResponse(
    String type,
    List<String> types,
    int firstYear,
    int lastYear,
    List<String> notes,
    List<Figures> partnerships)
    implements JsonResponse {

  static OutcomesResponse of(Comparison comparison) {
    return new OutcomesResponse(
        comparison.concept(),
        comparison.concepts(),
        comparison.years().first(),
        comparison.years().last(),
        comparison.notes(),
        comparison.partnerships().stream().map(Figures::of).toList());
  }

  private static Optional<Long> shown(OptionalLong number) {
    return number.stream().boxed().findFirst();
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
      Elapsed toDecision,
      Elapsed toSignOff,
      Elapsed toPublication,
      Timeliness actions,
      List<Review> reviews) {

    static Figures of(PartnershipFigures figures) {
      return new Figures(
          figures.partnership(),
          figures.name(),
          figures.exact(),
          figures.leavesOut(),
          shown(figures.decided().value()),
          shown(figures.undecided().value()),
          shown(figures.imported().value()),
          figures.outcomes().entrySet().stream()
              .map(outcome -> new Share(outcome.getKey(), shown(outcome.getValue().value())))
              .toList(),
          Timeliness.of(figures.decisions()),
          figures.limit(),
          Elapsed.of(figures.toDecision()),
          Elapsed.of(figures.toSignOff()),
          Elapsed.of(figures.toPublication()),
          Timeliness.of(figures.actions()),
          figures.openable().stream().map(Review::of).toList());
    }
  }

  public record Share(String outcome, Optional<Long> decisions) {}

  public record Timeliness(Optional<Long> onTime, Optional<Long> late, Optional<Long> unmeasured) {

    static Timeliness of(PartnershipFigures.Timeliness counts) {
      return new Timeliness(
          shown(counts.onTime().value()),
          shown(counts.late().value()),
          shown(counts.unmeasured().value()));
    }
  }

  public record Elapsed(Optional<Long> reached, Optional<Long> medianDays) {

    static Elapsed of(PartnershipFigures.Elapsed elapsed) {
      return new Elapsed(shown(elapsed.reached().value()), shown(elapsed.median()));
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
          review.received(),
          review.decision().map(ReviewSummary.Decision::label),
          review.limit().flatMap(FirstLimit::met).map(FirstLimit.Met::used),
          PartnershipFigures.onTime(review));
    }
  }
}
