package org.candour.application.reporting.board;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.Clocks;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.ReadKind;
import org.candour.application.reporting.exceptions.ExceptionCounts;
import org.candour.application.reporting.exceptions.ExceptionQuery;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.FigureQuery;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.figures.ThemeIndex;
import org.candour.application.reporting.figures.Total;
import org.candour.application.reporting.late.LateList;
import org.candour.application.reporting.late.LateListQuery;
import org.candour.application.reporting.late.LateListService;
import org.candour.application.reporting.smallnumbers.SmallNumbers;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.application.reporting.summary.SummaryProjector;
import org.candour.document.write.chart.Chart;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.ReportPeriod;

/** Queries for the partnership overview. Agency contacts and reviewers have none. */
public record BoardOverviewService(QueryRunner queries) {

  /** The field that a refusal of the chair's text names. */
  public static final String CHAIR_TEXT = "chairText";

  private static final int MAX_DECISIONS = 5;

  /** The board paper, for one reader's screen. */
  public record Position(Caller caller, LocalDate day, PaperLayout paper) {}

  public Optional<Position> today(TenantUser user) {
    return read(
        user,
        Optional.empty(),
        (request, year) ->
            new Position(
                request.caller(),
                request.today(),
                new PaperLayout(new BoardPaper(request).current(false))));
  }

  /** Returns everything that is late or waiting today, with what holds it up. */
  public Optional<ExplainedLateList> late(TenantUser user) {
    return new LateListService(queries).list(user, ExplainedLateList::of);
  }

  /** Counts the figures for the last 12 months if they have changed, so that no reader waits. */
  public void refreshFigures(PartnershipId partnership) {
    queries.inTransactionWithRetry(
        tx -> {
          Instant now = Clocks.now(queries.clock(), partnership, tx);
          SummaryProjector records =
              new SummaryProjector(
                  partnership, tx, new PartnershipData(partnership, tx, queries.cache(), now), now);
          return new StoredFigures(records).current(records.countedActive());
        });
  }

  /** Returns the overview for a year, given by its first month, or else for the current one. */
  public Optional<BoardOverview> view(TenantUser user, Optional<String> year) {
    return read(user, year, BoardOverviewService::overview);
  }

  /**
   * Returns the board paper, whose figures cover a year or else the last 12 months.
   *
   * @param forPublication whether to leave out single reviews, matters and actions
   */
  public Optional<GeneratedPaper> paper(
      TenantUser user, Optional<String> year, boolean forPublication) {
    return read(
        user,
        year,
        (request, period) ->
            new BoardPaper(request)
                .write(
                    Optional.of(period).filter(chosen -> year.isPresent() || forPublication),
                    forPublication,
                    ""));
  }

  /** Returns today's board paper with a text from the chair, which is not stored. */
  public Outcome<GeneratedPaper> paperWith(TenantUser user, String chairText) {
    return this.<Outcome<GeneratedPaper>>read(
            user,
            Optional.empty(),
            (request, period) -> {
              BoardPaper paper = new BoardPaper(request);
              List<Reason> refusal = paper.check(chairText).stream().toList();
              return refusal.isEmpty()
                  ? new Outcome.Done<>(paper.write(Optional.empty(), false, chairText))
                  : new Outcome.Refused<>(refusal);
            })
        .orElse(new Outcome.NotFound<>("overview"));
  }

  /** Empty if the user has no board paper. */
  public Optional<Boolean> takesChairText(TenantUser user) {
    return ifAllowed(user, query -> new BoardPaper(query.request()).takesChairText());
  }

  /** Returns the chart of themes, for the current year. */
  public Optional<Chart> themes(TenantUser user) {
    return ifAllowed(
        user,
        query -> {
          RequestContext request = query.request();
          ReviewSummaries summaries = readFor(request, query.currentYear());
          return themes(
              request, summaries, Figures.of(request.framework(), summaries, query.currentYear()));
        });
  }

  /** Reads the reviews of a year, and of the earlier ones that its chart of themes covers. */
  private static ReviewSummaries readFor(RequestContext request, ReportPeriod year) {
    return new ReviewSummaryQuery(request).readSince(ThemeChart.firstDay(year));
  }

  private static Chart themes(RequestContext request, ReviewSummaries summaries, Figures figures) {
    return new ThemeChart(
            ThemeIndex.since(
                new ReviewSummaryQuery(request).projector(), ThemeChart.firstDay(figures.period())),
            figures,
            SmallNumbers.forReader(summaries, figures.reviews()))
        .chart();
  }

  public Optional<Total> overdueActions(TenantUser user) {
    return ifAllowed(
        user, query -> new Total(Measure.ACTIONS_OVERDUE, query.overdueActions().size()));
  }

  /** For a figure on another page, whose reader has been refused nothing if they may not see it. */
  private <T> Optional<T> ifAllowed(TenantUser user, Function<FigureQuery, T> figure) {
    return queries.find(
        user,
        request ->
            Optional.of(new FigureQuery(request)).filter(FigureQuery::isAllowed).map(figure));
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
          FigureQuery figures = new FigureQuery(request);
          ReportPeriod current = figures.currentYear();
          return year.map(
                  id -> ReportPeriod.parse(id, current.start().getMonth(), ReportPeriod.YEAR))
              .orElse(Optional.of(current))
              .filter(period -> !period.start().isAfter(current.start()))
              .filter(period -> figures.isAllowed())
              .map(
                  period -> {
                    request.accessLog().logComparison(request.caller());
                    return query.apply(request, period);
                  });
        });
  }

  private static BoardOverview overview(RequestContext request, ReportPeriod year) {
    Framework framework = request.framework();
    FigureQuery query = new FigureQuery(request);
    ReviewSummaries summaries = readFor(request, year);
    Figures figures = Figures.of(framework, summaries, year);
    WaitingItems items = WaitingItems.forReader(request, summaries);
    List<WaitingItems.Decision> decisions = items.decisionsIn(summaries::canOpen);
    MatterTitles titles = new MatterTitles(request, summaries, false);
    LateList late = new LateListQuery(request).forReader();
    List<BoardOverview.Item> toDecide =
        Stream.of(
                items.answers(late, decisions).map(AwaitedAnswer::item),
                decisions.stream().map(decision -> decision.item(titles)),
                items.closures(late).map(ClosureDecision::item))
            .flatMap(Function.identity())
            .toList();

    List<CountedRow> overdue =
        Figures.of(framework, summaries, query.currentYear()).rows(Measure.ACTIONS_OVERDUE);
    return new BoardOverview(
        year,
        figures.day(),
        items.nextMeeting(decisions),
        Stream.concat(
                toDecide.stream().limit(MAX_DECISIONS), items.overdueActions(overdue).stream())
            .toList(),
        Math.max(0, toDecide.size() - MAX_DECISIONS),
        items.changes(),
        new BoardOverview.Topics(
            new LiveReviewChart(request, figures, summaries).chart(),
            new ActionChart(framework.register(), figures).chart(),
            themes(request, summaries, figures),
            new TimelinessChart(figures, summaries, request.data().calendar()).chart()),
        query.totals(figures, List.of(Measure.values())),
        BoardOverview.coverageOf(figures),
        new ExceptionQuery(request)
            .sinceBoardMet()
            .map(
                list ->
                    new BoardOverview.Exceptions(list, ExceptionCounts.of(figures, framework))));
  }
}
