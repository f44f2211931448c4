package org.candour.application.reporting.board;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.RequestContext;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.FigureQuery;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.figures.ThemeIndex;
import org.candour.application.reporting.figures.Total;
import org.candour.application.reporting.smallnumbers.SmallNumbers;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.application.reviews.reports.LetterheadService;
import org.candour.document.chart.Chart;
import org.candour.document.pdf.GeneratedPaper;
import org.candour.document.pdf.Passage;
import org.candour.document.pdf.ReportStyle;
import org.candour.domain.body.Register;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;

/**
 * Writes the overview as a paper for the whole board. Its figures do not depend on who downloads
 * it.
 *
 * @param forPublication whether to leave out everything about single reviews, matters and actions
 */
record BoardPaper(
    RequestContext request, ReviewSummaries summaries, Figures figures, boolean forPublication) {

  private static final int MAX_ACTIONS = 100;

  GeneratedPaper write() {
    List<Total> totals = new FigureQuery(request).totals(figures, Measure.FOR_THE_BOARD);
    Quotations quotations = Quotations.forPaper(request, summaries);
    List<Passage> passages = new ArrayList<>();
    passages.add(
        new Passage.Lead(
            "This paper shows how the partnership’s reviews and actions stood on "
                + LondonTime.format(figures.day())
                + "."));
    passages.add(keyFigures(totals));
    if (!forPublication) {
      passages.addAll(decisions(quotations));
      passages.addAll(overdueActions(quotations));
    }
    for (Chart chart : charts()) {
      passages.add(new Passage.Heading(chart.topic()));
      passages.addAll(chart.toPassages());
    }
    passages.add(new Passage.Heading("The year in figures"));
    passages.add(new Passage.Note(BoardOverview.coverageOf(figures)));
    passages.add(
        new Passage.Table(
            "The year in figures",
            List.of("Measure", "Number", "How it is counted"),
            totals.stream()
                .map(
                    total ->
                        List.of(
                            total.measure().fullLabel(),
                            String.valueOf(total.count()),
                            total.measure().definition()))
                .toList()));

    String title = "Partnership overview";
    String year = figures.period().label();
    return new GeneratedPaper(
            title,
            forPublication ? "OFFICIAL" : "OFFICIAL-SENSITIVE",
            passages,
            title + " " + year + (forPublication ? " (for publication)" : ""),
            Optional.of(LetterheadService.printed(request)),
            List.of())
        .styled(new ReportStyle(year, title + ", " + year, Optional.empty()));
  }

  private Passage keyFigures(List<Total> totals) {
    List<Passage.KeyFigures.Figure> shown = new ArrayList<>();
    shown.add(figure(Measure.REFERRALS, "referral", "received"));
    int onTime = figures.count(Measure.ON_TIME);
    int measured = onTime + figures.count(Measure.LATE);
    if (measured > 0) {
      shown.add(
          new Passage.KeyFigures.Figure(
              onTime + " of " + measured,
              Plural.choose(measured, "referral", "referrals") + " considered on time"));
    }
    if (totals.stream().anyMatch(total -> total.measure() == Measure.REVIEWS_UNDER_WAY)) {
      shown.add(figure(Measure.REVIEWS_UNDER_WAY, "full review", "under way"));
    }
    shown.add(figure(Measure.ACTIONS_OVERDUE, "action", "overdue"));
    return new Passage.KeyFigures(shown);
  }

  private Passage.KeyFigures.Figure figure(Measure measure, String noun, String state) {
    int count = figures.count(measure);
    return new Passage.KeyFigures.Figure(
        String.valueOf(count), Plural.choose(count, noun, noun + "s") + " " + state);
  }

  /** A paper about an earlier year asks for no decision. */
  private List<Passage> decisions(Quotations quotations) {
    if (figures.day().isBefore(summaries.day())) {
      return List.of();
    }
    WaitingItems waiting = WaitingItems.forBoard(request, summaries);
    List<Passage> items = new ArrayList<>();
    for (WaitingItems.Decision decision : waiting.decisions()) {
      BoardOverview.Item item = decision.item(quotations);
      items.add(new Passage.RunIn(item.title() + ".", " " + item.detail()));
    }
    int unopened = waiting.countUnopened();
    if (unopened > 0) {
      items.add(
          new Passage.Words(
              Plural.count(unopened, "item is", "items are")
                  + " not shown in this copy, because you cannot open "
                  + Plural.choose(unopened, "it", "them")
                  + ". Ask the business unit."));
    }
    return items.isEmpty()
        ? List.of()
        : List.of(new Passage.Panel("For the board to decide", "", items));
  }

  private List<Passage> overdueActions(Quotations quotations) {
    List<CountedRow> overdue = figures.rows(Measure.ACTIONS_OVERDUE);
    if (overdue.isEmpty()) {
      return List.of();
    }
    List<Passage> passages = new ArrayList<>();
    passages.add(new Passage.Heading("Overdue actions"));
    passages.add(
        new Passage.Table(
            "Overdue actions",
            List.of("Action", "Owner", "Was due"),
            overdue.stream()
                .sorted(Comparator.comparing(CountedRow::day))
                .limit(MAX_ACTIONS)
                .map(
                    row ->
                        List.of(
                            quotations.action(row).orElse("Restricted: ask the business unit"),
                            row.owner(register()),
                            LondonTime.format(row.day())))
                .toList()));
    if (overdue.size() > MAX_ACTIONS) {
      passages.add(
          new Passage.Note("These are the oldest " + MAX_ACTIONS + " of " + overdue.size() + "."));
    }
    return passages;
  }

  /** Not everyone on a board can open every case, so small counts of people are always withheld. */
  private List<Chart> charts() {
    Chart reviews = new LiveReviewChart(request, figures, summaries).chart();
    ReviewSummaries anyone =
        new ReviewSummaries(summaries.day(), List.of(), row -> ReviewSummaries.Access.COUNTED);
    TimelinessChart timeliness = new TimelinessChart(figures, anyone, request.data().calendar());
    return List.of(
        forPublication ? headlineOf(reviews, "") : reviews,
        new ActionChart(register(), figures).chart(),
        new ThemeChart(new ThemeIndex(request), figures, SmallNumbers.PROTECTED).chart(),
        forPublication
            ? headlineOf(timeliness.chart(), figures.timelinessCaveat())
            : timeliness.byType());
  }

  private static Chart headlineOf(Chart chart, String note) {
    return Chart.empty(chart.topic(), chart.headline(), note);
  }

  private Register register() {
    return request.caller().framework().register();
  }
}
