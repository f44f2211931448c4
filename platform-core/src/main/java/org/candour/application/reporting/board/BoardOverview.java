package org.candour.application.reporting.board;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.reporting.exceptions.ExceptionCounts;
import org.candour.application.reporting.exceptions.ExceptionList;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Total;
import org.candour.document.write.chart.Chart;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.summary.ReviewSummary;

/**
 * A reporting year, as the API gives it to one reader.
 *
 * @param asAt the end of the year, or today
 * @param meeting the next meeting at which what is waiting can be dealt with
 * @param waiting the first of the decisions that wait for the reader or the board, and then the
 *     overdue actions
 * @param moreWaiting how many more decisions there are
 * @param changes the latest milestones of reviews that the reader can open
 * @param coverage says what the totals cover
 * @param exceptions empty while the reader is auditing blind
 */
public record BoardOverview(
    ReportPeriod year,
    LocalDate asAt,
    Optional<Meeting> meeting,
    List<Item> waiting,
    int moreWaiting,
    List<Item> changes,
    Topics topics,
    List<Total> totals,
    String coverage,
    Optional<Exceptions> exceptions) {

  /** The exceptions that are new to the board today, and the counts for the year. */
  public record Exceptions(ExceptionList newToBoard, ExceptionCounts counts) {}

  /** The chart of each topic. */
  public record Topics(Chart liveReviews, Chart actions, Chart themes, Chart timeliness) {}

  /** A meeting of a body. */
  public record Meeting(String body, LocalDate day) {}

  /** Something to act on or to note. */
  public record Item(String kind, String title, String detail) {}

  public List<Chart> charts() {
    return List.of(topics.liveReviews(), topics.actions(), topics.themes(), topics.timeliness());
  }

  static String coverageOf(Figures figures) {
    return "Totals cover the whole partnership"
        + (figures.records().stream().anyMatch(ReviewSummary::imported)
            ? ", including its imported history,"
            : "")
        + " and are the same for every reader.";
  }
}
