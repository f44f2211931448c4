package org.candour.web.reporting.board;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.candour.application.reporting.board.BoardOverview;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.figures.Total;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.common.charts.ChartCard;

/**
 * View model of the partnership overview.
 *
 * @param query selects the same year in a download
 * @param paperQuery the same for the board paper, which covers the last 12 months in place of this
 *     year
 * @param importHref where past reviews are imported, if there are none and the user can do so
 */
public record BoardOverviewPage(
    String base,
    String query,
    String paperQuery,
    boolean takesChairText,
    LateTable late,
    String heading,
    List<BoardOverview.Item> waiting,
    int moreWaiting,
    List<Link> years,
    List<ChartCard> charts,
    List<Total> totals,
    List<BoardOverview.Item> changes,
    String asAt,
    String coverage,
    String importHref) {

  public static BoardOverviewPage of(BoardOverview overview) {
    String base = Urls.of("p", overview.caller().user().partnership().value());
    String query = "?year=" + overview.year().id();
    List<Link> actionLinks = new ArrayList<>();
    if (overview.openActions()) {
      actionLinks.add(Link.to("See the actions", base + "/actions"));
    }
    if (overview.openImportedActions()) {
      actionLinks.add(Link.to("See the open imported actions", base + "/history?actions=open"));
    }
    return new BoardOverviewPage(
        base,
        query,
        overview.year().contains(overview.today()) ? "" : query,
        overview.takesChairText(),
        LateTable.of(overview.caller(), overview.late()),
        "Waiting for a decision"
            + overview
                .meeting()
                .map(
                    meeting ->
                        " (next meeting: "
                            + meeting.body()
                            + ", "
                            + LondonTime.format(meeting.day())
                            + ")")
                .orElse(""),
        overview.waiting(),
        overview.moreWaiting(),
        overview.years().stream()
            .map(
                year ->
                    new Link(
                        year.label(),
                        base + "/overview?year=" + year.id(),
                        year.equals(overview.year())))
            .toList(),
        List.of(
            ChartCard.of(overview.topics().liveReviews()),
            ChartCard.of(overview.topics().actions(), actionLinks.toArray(Link[]::new)),
            ChartCard.of(overview.topics().themes()),
            ChartCard.of(
                overview.topics().timeliness(),
                Link.to("See the review log", base + "/overview/reviews" + query))),
        overview.totals().stream()
            .filter(total -> Measure.FOR_THE_BOARD.contains(total.measure()))
            .sorted(
                Comparator.comparingInt(total -> Measure.FOR_THE_BOARD.indexOf(total.measure())))
            .toList(),
        overview.changes(),
        LondonTime.format(overview.asAt()),
        overview.coverage(),
        overview.sparse() && overview.caller().canManageHistory() ? base + "/history" : "");
  }
}
