package org.candour.application.assurance.scrutiny;

import java.time.Instant;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.candour.application.common.request.RequestContext;
import org.candour.application.reporting.comparison.ComparisonService;
import org.candour.application.reporting.comparison.PartnershipFigures;
import org.candour.application.reporting.comparison.ReviewCategories;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Measure;
import org.candour.domain.journal.AuditFigure;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.scrutiny.AuditedDecision;
import org.candour.engine.summary.ReviewSummary;

/**
 * The rows of a figure in one partnership, divided into those that a person can audit and the rest.
 *
 * @param outOf the number of decisions, or of referrals that met or missed their limit
 * @param reviews the review to audit in each eligible case, by reference
 */
record FigurePopulation(
    int count,
    int outOf,
    Map<String, String> reviews,
    Map<JointAuditChoice.Unauditable, Integer> others) {

  /** Reads the figure as it stood at an instant, without any regard to what the caller may see. */
  static FigurePopulation of(
      RequestContext request, AuditFigure figure, PersonId auditor, Instant at) {
    ReportPeriod period =
        new ReportPeriod(
            YearMonth.from(figure.from()),
            (int) ChronoUnit.MONTHS.between(figure.from(), figure.to().plusDays(1)));
    PartnershipFigures figures =
        ComparisonService.asAt(request, figure.concept(), period, LondonTime.dayOf(at));
    List<CountedRow> rows =
        figure.outcome().map(figures::decidedAs).orElseGet(() -> figures.rows(Measure.LATE));
    Map<JointAuditChoice.Unauditable, Integer> others =
        new EnumMap<>(JointAuditChoice.Unauditable.class);
    Map<String, String> reviews = new TreeMap<>();
    for (CountedRow row : rows) {
      ReviewSummary review = row.review();
      Optional<JointAuditChoice.Unauditable> obstacle = obstacle(request, review, auditor, at);
      if (obstacle.isPresent()) {
        others.merge(obstacle.get(), 1, Integer::sum);
      } else if (reviews.putIfAbsent(review.reference(), review.review()) != null) {
        others.merge(JointAuditChoice.Unauditable.SAME_CASE, 1, Integer::sum);
      }
    }
    int outOf =
        figure.outcome().isPresent()
            ? figures.count(Measure.DECISIONS)
            : figures.count(Measure.ON_TIME) + figures.count(Measure.LATE);
    return new FigurePopulation(rows.size(), outOf, reviews, others);
  }

  private static Optional<JointAuditChoice.Unauditable> obstacle(
      RequestContext request, ReviewSummary review, PersonId auditor, Instant at) {
    if (review.imported()) {
      return Optional.of(JointAuditChoice.Unauditable.IMPORTED);
    }
    if (!review.isInCase()) {
      return Optional.of(JointAuditChoice.Unauditable.UNDECIDED);
    }
    CaseFile then = AuditedDecision.knownAt(request.load(review.subject()).caseFile(), at);
    if (then.journal().isEmpty()) {
      return Optional.of(JointAuditChoice.Unauditable.UNDECIDED);
    }
    Assessment assessment = Engine.assess(then, at, at);
    if (!AuditedDecision.isReadable(then, assessment, review.review(), auditor)) {
      return Optional.of(JointAuditChoice.Unauditable.UNREADABLE);
    }
    return assessment.review(review.review()).flatMap(AuditedDecision::counted).isPresent()
        ? Optional.empty()
        : Optional.of(JointAuditChoice.Unauditable.UNDECIDED);
  }

  /** Whether being in the figure tells the auditor a case's outcome. */
  static boolean revealsOutcome(AuditFigure figure) {
    return figure.outcome().isPresent() || ReviewCategories.isByOutcome(figure.concept());
  }
}
