package org.candour.application.reporting.figures;

import java.time.Month;
import java.util.List;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.common.request.RequestContext;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.domain.pathway.PeriodReportTemplate;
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
    Month begins =
        request.caller().framework().matterTypes().stream()
            .flatMap(type -> PeriodReportTemplate.of(type).stream())
            .map(PeriodReportTemplate::yearBegins)
            .findFirst()
            .orElse(Month.APRIL);
    return ReportPeriod.containing(LondonTime.dayOf(request.now()), begins, ReportPeriod.YEAR);
  }

  public Figures thisYear() {
    return thisYear(summaries().read());
  }

  private Figures thisYear(ReviewSummaries summaries) {
    return Figures.of(request.caller().framework(), summaries, currentYear());
  }

  /** Like {@link #thisYear()}, but cheaper, and not for the measures of actions. */
  public Figures reviewsThisYear() {
    return thisYear(summaries().readToCountReviews(currentYear().first()));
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
