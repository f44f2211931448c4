package org.candour.application.reporting.periodreports;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.candour.application.common.request.RequestContext;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.FullReviews;
import org.candour.application.reporting.figures.Viewpoint;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.summary.ReviewSummary;

/** What the tables of one draft share: the records as at the period's end, and what is missing. */
final class DraftContext {

  final RequestContext request;
  final ReportPeriod period;
  final Viewpoint viewpoint;
  final CaseQuotations quotations;
  final FullReviews fullReviews;

  private final List<PeriodReportView.Gap> gaps = new ArrayList<>();
  private final Set<String> incomplete = new HashSet<>();

  DraftContext(RequestContext request, ReportPeriod period, Viewpoint today) {
    this.request = request;
    this.period = period;
    viewpoint = today.asAt(period.last());
    quotations = new CaseQuotations(request, viewpoint);
    fullReviews = new FullReviews(request.caller().framework());
  }

  /** Returns the period's last day, or today if that is earlier. */
  LocalDate asAt() {
    return viewpoint.summaries().day();
  }

  /** Returns the reviews and matters that a section covers. */
  List<ReviewSummary> covered(PeriodReportTemplate.Section section) {
    return viewpoint.rows().stream()
        .filter(row -> section.counts().isEmpty() || section.counts().contains(row.type()))
        .toList();
  }

  List<ReviewSummary> reviews(PeriodReportTemplate.Section section) {
    return covered(section).stream().filter(ReviewSummary::countsAsReview).toList();
  }

  ReportTable.Line line(List<CountedRow> sources, String... cells) {
    return new ReportTable.Line(
        List.of(cells), CountedRow.matching(sources, row -> viewpoint.canOpen(row.review())));
  }

  void gap(PeriodReportTemplate.Section section, String text) {
    gaps.add(new PeriodReportView.Gap(section.id(), text));
  }

  List<PeriodReportView.Gap> gaps() {
    return gaps.stream().distinct().toList();
  }

  /** Notes that a list lacks text or lines, because the caller cannot open their records. */
  void markIncomplete(String table) {
    incomplete.add(table);
  }

  Set<String> incomplete() {
    return incomplete;
  }
}
