package org.candour.application.reporting.figures;

import java.time.YearMonth;
import java.util.List;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.summary.SummaryRepository;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.domain.time.ReportPeriod;

/** Reads the partnership's figures for the caller. It shows no case, so it logs no access. */
public record FigureQuery(RequestContext request) {

  /** Agency contacts and reviewers work on single cases, and have no figures. */
  public boolean isAllowed() {
    PrimaryRole role = request.caller().role();
    return role != PrimaryRole.AGENCY_CONTACT && role != PrimaryRole.REVIEWER;
  }

  /** Returns the current year of the annual report. */
  public ReportPeriod currentYear() {
    return Figures.yearOf(request.framework(), request.today());
  }

  private Figures thisYear(ReviewSummaries summaries) {
    return Figures.of(request.framework(), summaries, currentYear());
  }

  public List<CountedRow> overdueActions() {
    return thisYear(summaries().readToCountOverdueActions()).rows(Measure.ACTIONS_OVERDUE);
  }

  /** The figures of this year that a chair's home page shows. */
  public record Headlines(int onTime, int late) {}

  /** Counts them without reading the cases that are settled, of which none is under way. */
  public Headlines headlines(boolean referralsWait) {
    ReportPeriod year = currentYear();
    Figures unsettled = thisYear(summaries().readToCountUnsettled(year.first(), referralsWait));
    SummaryRepository.Timeliness settled =
        request
            .repository(SummaryRepository.class)
            .settledTimeliness(
                request.partnership(), YearMonth.from(year.first()), YearMonth.from(year.last()));
    return new Headlines(
        settled.onTime() + unsettled.count(Measure.ON_TIME),
        settled.late() + unsettled.count(Measure.LATE));
  }

  /** Counts measures, leaving out any that would reveal an outcome in the caller's blind sample. */
  public List<Total> totals(Figures figures, List<Measure> measures) {
    boolean blind = summaries().isAuditingBlind();
    return measures.stream()
        .filter(measure -> !(blind && measure.revealsOutcome()))
        .map(measure -> new Total(measure, figures.count(measure)))
        .toList();
  }

  private ReviewSummaryQuery summaries() {
    return new ReviewSummaryQuery(request);
  }
}
