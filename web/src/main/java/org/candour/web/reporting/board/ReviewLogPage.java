package org.candour.web.reporting.board;

import java.time.LocalDate;
import java.util.List;
import org.candour.application.reporting.board.ReviewLog;
import org.candour.application.reporting.figures.Total;
import org.candour.domain.rule.Sentence;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/** View model of the review log. */
public record ReviewLogPage(
    String year,
    String download,
    Link yearBefore,
    List<String> columns,
    List<Line> lines,
    String coverage,
    List<Total> totals) {

  /** One review. Its link has no address if the reader cannot open it. */
  public record Line(Link review, List<String> cells) {}

  public static ReviewLogPage of(ReviewLog log) {
    String base = Urls.inPartnership(log.caller());
    return new ReviewLogPage(
        log.year().label(),
        base + "/overview/download/reviews?year=" + log.year().id(),
        Link.to(
            log.year().previous().label(),
            base + "/overview/reviews?year=" + log.year().previous().id()),
        ReviewLog.COLUMNS,
        log.entries().stream()
            .map(
                entry ->
                    new Line(
                        Link.to(
                            entry.review().reference(),
                            entry.openable() ? base + "/" + entry.review().path() : ""),
                        entry.cells().stream()
                            .skip(1)
                            .map(
                                cell ->
                                    cell instanceof LocalDate day
                                        ? Sentence.day(day)
                                        : cell.toString())
                            .toList()))
            .toList(),
        log.coverage(),
        log.totals());
  }
}
