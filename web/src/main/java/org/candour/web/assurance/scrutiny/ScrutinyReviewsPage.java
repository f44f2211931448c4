package org.candour.web.assurance.scrutiny;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.comparison.PartnershipFigures;
import org.candour.application.reporting.exceptions.CaseExceptions;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Measure;
import org.candour.domain.journal.Provenance;
import org.candour.domain.time.LondonTime;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;
import org.candour.web.common.Link;
import org.candour.web.reporting.comparison.ComparisonFilter;

/**
 * View model of the rows behind one of a partnership's figures.
 *
 * @param unlisted says how many counted rows the reader may not see; empty if none
 */
public record ScrutinyReviewsPage(
    String action,
    ComparisonFilter filter,
    String measure,
    String heading,
    String definition,
    List<Row> rows,
    String unlisted,
    String spreadsheetUrl) {

  public record Row(Link review, String detail, String outcome, String timing, String exceptions) {}

  static ScrutinyReviewsPage of(Comparison comparison, Measure measure) {
    PartnershipFigures figures = comparison.partnerships().get(0);
    Caller caller = figures.caller();
    String address = ScrutinyUrls.reviews(caller);
    ComparisonFilter filter = ComparisonFilter.of(comparison);
    List<Row> rows = figures.listed(measure).stream().map(row -> row(figures, row)).toList();
    int unlisted = figures.count(measure) - rows.size();
    return new ScrutinyReviewsPage(
        address,
        filter,
        ComparisonFilter.code(measure),
        measure.fullLabel() + ", " + comparison.years().label(),
        figures.shows(measure) ? measure.definition() : Measure.HIDDEN_WHILE_BLIND,
        rows,
        unlisted == 0 ? "" : "The total includes " + unlisted + " that you cannot open.",
        ScrutinyUrls.figures(caller) + filter.queryFor(measure));
  }

  private static Row row(PartnershipFigures figures, CountedRow row) {
    ReviewSummary review = row.review();
    Caller caller = figures.caller();
    return new Row(
        Link.to(
            figures.referenceOf(review) + (review.imported() ? " (imported)" : ""),
            review.imported() && !caller.canReadHistory()
                ? ""
                : WorkspaceUrls.base(caller) + "/" + review.path()),
        review.name()
            + ", received "
            + LondonTime.format(review.referred())
            + row.action()
                .flatMap(ActionSummary::due)
                .map(due -> ". Action due " + LondonTime.format(due))
                .orElse(""),
        figures.summaries().canSee(review)
            ? review
                .decision()
                .map(made -> made.label() + (made.doneOutside() ? ". " + Provenance.LABEL : ""))
                .orElse("No decision")
            : "Not shown",
        timing(review, figures.figures().day()),
        figures.blind() ? "Hidden" : CaseExceptions.of(review, caller.framework()).summary());
  }

  /** Says how a review stood against its first time limit on a day. */
  static String timing(ReviewSummary review, LocalDate day) {
    return review.limit().flatMap(ScrutinyReviewsPage::taken).orElseGet(() -> unmet(review, day));
  }

  private static Optional<String> taken(FirstLimit limit) {
    return limit
        .met()
        .map(
            met ->
                (met.day().isAfter(limit.due()) ? "Late: " : "On time: ")
                    + met.used()
                    + " of "
                    + limit.length());
  }

  private static String unmet(ReviewSummary review, LocalDate day) {
    if (review.limitMissedOn(day).isEmpty()) {
      return "Not measured";
    }
    return review.limitStoppedOn().isPresent() ? "Missed" : "Overdue";
  }
}
