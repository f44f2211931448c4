package org.candour.application.reporting.figures;

import java.util.List;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.common.request.RequestContext;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.domain.time.LondonTime;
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
    return Figures.yearOf(request.caller().framework(), LondonTime.dayOf(request.now()));
  }

  public Figures thisYear() {
    return thisYear(summaries().readToCount(currentYear().first()));
  }

  private Figures thisYear(ReviewSummaries summaries) {
    return Figures.of(request.caller().framework(), summaries, currentYear());
  }

  public List<CountedRow> overdueActions() {
    return thisYear(summaries().readToCountOverdueActions()).rows(Measure.ACTIONS_OVERDUE);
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
