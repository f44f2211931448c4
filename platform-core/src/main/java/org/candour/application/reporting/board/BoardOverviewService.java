package org.candour.application.reporting.board;

import java.time.LocalDate;
import java.time.Month;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.ReadKind;
import org.candour.application.reporting.figures.Counting;
import org.candour.application.reporting.figures.ThemeIndex;
import org.candour.application.reporting.figures.Viewpoint;
import org.candour.application.reporting.smallnumbers.SmallNumbers;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.application.reviews.reports.LetterheadService;
import org.candour.document.chart.Chart;
import org.candour.document.pdf.GeneratedPaper;
import org.candour.document.pdf.Letterhead;
import org.candour.document.pdf.Passage;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.summary.ReviewSummary;

/** Queries for the partnership overview. Agency contacts and reviewers have none. */
public record BoardOverviewService(QueryRunner queries) {

  private static final int MAX_DECISIONS = 5;
  private static final int MAX_YEARS = 6;
  private static final int FEW_REVIEWS = 20;

  /** Returns the overview for a year, given by its first month, or else for the current one. */
  public Optional<BoardOverview> view(TenantUser user, Optional<String> year) {
    return read(
        user, year, (request, period) -> overview(request, period, Viewpoint.Purpose.READER));
  }

  /**
   * Returns the overview as a board paper.
   *
   * @param forPublication whether to withhold small numbers and leave out single reviews
   */
  public Optional<GeneratedPaper> paper(
      TenantUser user, Optional<String> year, boolean forPublication) {
    Viewpoint.Purpose purpose =
        forPublication ? Viewpoint.Purpose.PREVIEW : Viewpoint.Purpose.READER;
    return read(
        user,
        year,
        (request, period) ->
            paper(
                overview(request, period, purpose),
                LetterheadService.printed(request),
                forPublication));
  }

  public Optional<ReviewLog> log(TenantUser user, Optional<String> year) {
    return read(
        user,
        year,
        (request, period) -> ReviewLog.of(request, new ReviewSummaryQuery(request).read(), period));
  }

  private <T> Optional<T> read(
      TenantUser user, Optional<String> year, BiFunction<RequestContext, ReportPeriod, T> query) {
    return queries.find(
        user,
        ReadKind.COMPARISON,
        request -> {
          PrimaryRole role = request.caller().role();
          ReportPeriod current = currentYear(request);
          return year.map(
                  id -> ReportPeriod.parse(id, current.start().getMonth(), ReportPeriod.YEAR))
              .orElse(Optional.of(current))
              .filter(period -> !period.start().isAfter(current.start()))
              .filter(period -> role != PrimaryRole.AGENCY_CONTACT && role != PrimaryRole.REVIEWER)
              .map(
                  period -> {
                    request.accessLog().logComparison(request.caller());
                    return query.apply(request, period);
                  });
        });
  }

  /**
   * The year is that of the annual report, so that the two cannot be subtracted from each other.
   */
  private static ReportPeriod currentYear(RequestContext request) {
    Month begins =
        request.caller().framework().matterTypes().stream()
            .flatMap(type -> PeriodReportTemplate.of(type).stream())
            .map(PeriodReportTemplate::yearBegins)
            .findFirst()
            .orElse(Month.APRIL);
    return ReportPeriod.containing(LondonTime.dayOf(request.now()), begins, ReportPeriod.YEAR);
  }

  private static BoardOverview overview(
      RequestContext request, ReportPeriod year, Viewpoint.Purpose purpose) {
    ReviewSummaries summaries = new ReviewSummaryQuery(request).read();
    Viewpoint today =
        new Viewpoint(summaries, purpose, Optional.of(reportScopes(request.caller().framework())));
    Viewpoint atEnd = today.asAt(year.last());
    List<ReviewSummary> reviews = summaries.reviews();
    WaitingItems items = new WaitingItems(request, summaries);
    List<WaitingItems.Decision> decisions = items.decisions();
    LocalDate earliest =
        reviews.stream().map(ReviewSummary::received).findFirst().orElse(summaries.day());
    return new BoardOverview(
        request.caller(),
        summaries.day(),
        year,
        Stream.iterate(
                currentYear(request),
                period -> !period.last().isBefore(earliest),
                ReportPeriod::previous)
            .limit(MAX_YEARS)
            .toList(),
        atEnd.summaries().day(),
        items.nextMeeting(decisions),
        Stream.concat(
                decisions.stream().limit(MAX_DECISIONS).map(WaitingItems.Decision::item),
                items.overdueActions().stream())
            .toList(),
        Math.max(0, decisions.size() - MAX_DECISIONS),
        items.changes(),
        new BoardOverview.Topics(
            new LiveReviewChart(request, today).chart(),
            new ActionChart(request.caller().framework().register(), atEnd, year).chart(),
            new ThemeChart(new ThemeIndex(request), atEnd, year).chart(),
            new TimelinessChart(atEnd, year, request.data().calendar()).chart()),
        items.hasOpenActions(false),
        items.hasOpenActions(true),
        coverage(summaries, purpose),
        reviews.size() < FEW_REVIEWS && reviews.stream().noneMatch(ReviewSummary::imported));
  }

  /**
   * The annual reports give the same figures for some types of review, which could be subtracted.
   */
  private static Counting.Partition reportScopes(Framework framework) {
    List<List<String>> scopes =
        framework.matterTypes().stream()
            .flatMap(type -> PeriodReportTemplate.of(type).stream())
            .flatMap(report -> report.sections().stream())
            .filter(
                section ->
                    section.shows().stream().anyMatch(PeriodReportTemplate.Listing::isStatistic))
            .map(PeriodReportTemplate.Section::counts)
            .distinct()
            .toList();
    return row ->
        row.review().kind() == ReviewSummary.Kind.MATTER
            ? Optional.empty()
            : Optional.of(
                scopes.stream().filter(types -> types.contains(row.review().type())).toList());
  }

  private static String coverage(ReviewSummaries summaries, Viewpoint.Purpose purpose) {
    String scope =
        "Totals cover the whole partnership"
            + (summaries.reviews().stream().anyMatch(ReviewSummary::imported)
                ? ", including its imported history"
                : "")
            + ". ";
    if (purpose != Viewpoint.Purpose.READER) {
      return scope
          + SmallNumbers.NOTE
          + " Any case in which the author of this paper has a conflict of interest is not counted.";
    }
    return scope + exactness(summaries) + Viewpoint.CONFLICTS;
  }

  private static String exactness(ReviewSummaries summaries) {
    if (summaries.canOpenAll(summaries.counted())) {
      return "You can open every case counted, so numbers are exact. ";
    }
    return summaries.counted().stream().allMatch(summaries::canSee)
        ? "You can open every live case counted, so numbers are exact. "
        : "Numbers are exact only where you can see every review counted. ";
  }

  private static GeneratedPaper paper(
      BoardOverview overview, Letterhead letterhead, boolean forPublication) {
    List<Passage> passages = new ArrayList<>();
    passages.add(
        new Passage.Words(
            "Figures as at "
                + LondonTime.format(overview.asAt())
                + (overview.asAt().equals(overview.today())
                    ? ""
                    : ", and live reviews as at " + LondonTime.format(overview.today()))
                + (forPublication ? ". " : ", as shown to " + overview.caller().name() + ". ")
                + overview.coverage()));
    if (!forPublication && !overview.waiting().isEmpty()) {
      passages.add(new Passage.Heading("Waiting for a decision or challenge"));
      passages.add(
          new Passage.Points(
              overview.waiting().stream()
                  .map(item -> item.kind() + ": " + item.title() + ". " + item.detail())
                  .toList()));
      if (overview.moreWaiting() > 0) {
        passages.add(
            new Passage.Words(
                "Not listed: " + Plural.count(overview.moreWaiting(), "further decision") + "."));
      }
    }
    for (Chart chart : overview.charts()) {
      passages.add(new Passage.Heading(chart.topic()));
      passages.addAll(chart.toPassages());
    }
    String title = "Partnership overview, " + overview.year().label();
    return new GeneratedPaper(
        title,
        forPublication ? "OFFICIAL" : "OFFICIAL-SENSITIVE",
        passages,
        title.replace(",", "") + (forPublication ? " (for publication)" : ""),
        Optional.of(letterhead),
        List.of());
  }
}
