package org.candour.application.reporting.board;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Total;
import org.candour.application.reporting.late.LateList;
import org.candour.document.write.chart.Chart;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.summary.ReviewSummary;

/**
 * The partnership overview, as one reader may see it.
 *
 * @param years the years that can be chosen, latest first
 * @param asAt the end of the chosen year, or today
 * @param meeting the next meeting at which what is waiting can be dealt with
 * @param waiting the first of the things that wait for the reader or the board
 * @param overdueActions the overdue actions as one item, which the API adds to those that wait
 * @param moreWaiting how many more there are
 * @param changes the latest milestones of reviews that the reader can open
 * @param openActions whether the reader can open a live action that is still open
 * @param openImportedActions the same for imported actions
 * @param coverage says what the totals cover
 * @param sparse whether it has no imported history and few reviews
 */
public record BoardOverview(
    Caller caller,
    LocalDate today,
    ReportPeriod year,
    List<ReportPeriod> years,
    LocalDate asAt,
    LateList late,
    Optional<Meeting> meeting,
    List<Item> waiting,
    Optional<Item> overdueActions,
    int moreWaiting,
    List<Item> changes,
    Topics topics,
    List<Total> totals,
    boolean openActions,
    boolean openImportedActions,
    String coverage,
    boolean sparse,
    boolean takesChairText) {

  /** The chart of each topic. */
  public record Topics(Chart liveReviews, Chart actions, Chart themes, Chart timeliness) {}

  /** A meeting of a body. */
  public record Meeting(String body, LocalDate day) {}

  /**
   * Something to act on or to note.
   *
   * @param path its page, below the partnership's
   */
  public record Item(String kind, String title, String detail, String path) {}

  public List<Chart> charts() {
    return List.of(topics.liveReviews(), topics.actions(), topics.themes(), topics.timeliness());
  }

  /** Says what the totals cover, given the first review that was imported. */
  static String coverageOf(Figures figures, Optional<LocalDate> firstImported) {
    boolean imported =
        firstImported.filter(day -> !day.isAfter(figures.day())).isPresent()
            || figures.records().stream().anyMatch(ReviewSummary::imported);
    return "Totals cover the whole partnership"
        + (imported ? ", including its imported history," : "")
        + " and are the same for every reader.";
  }
}
