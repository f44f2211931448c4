package org.candour.api.reporting.board;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.reporting.board.BoardOverview;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.figures.Total;

/** The partnership overview. */
public record BoardOverviewResponse(
    String year,
    LocalDate asAt,
    String coverage,
    Optional<String> meetingBody,
    Optional<LocalDate> meetingDate,
    List<ItemResponse> waiting,
    int moreWaiting,
    List<ItemResponse> changes,
    List<ChartResponse> charts,
    List<MeasureResponse> measures,
    Optional<ExceptionResponse.New> newExceptions,
    Optional<ExceptionResponse.Counts> exceptions)
    implements JsonResponse {

  /** The total of one measure for the year. */
  public record MeasureResponse(String code, String label, String definition, int count) {
    static MeasureResponse of(Total total) {
      Measure measure = total.measure();
      return new MeasureResponse(
          measure.code(), measure.fullLabel(), measure.definition(), total.count());
    }
  }

  /** Something to act on or to note. */
  public record ItemResponse(String label, String title, String detail) {}

  /** A chart's finding and its table. */
  public record ChartResponse(
      String topic, String headline, List<String> columns, List<List<String>> rows, String note) {}

  public static BoardOverviewResponse of(BoardOverview overview) {
    return new BoardOverviewResponse(
        overview.year().id(),
        overview.asAt(),
        overview.coverage(),
        overview.meeting().map(BoardOverview.Meeting::body),
        overview.meeting().map(BoardOverview.Meeting::day),
        items(overview.waiting()),
        overview.moreWaiting(),
        items(overview.changes()),
        overview.charts().stream()
            .map(
                chart ->
                    new ChartResponse(
                        chart.topic(),
                        chart.headline(),
                        chart.columns(),
                        chart.rows(),
                        chart.note()))
            .toList(),
        overview.totals().stream().map(MeasureResponse::of).toList(),
        overview.exceptions().map(all -> ExceptionResponse.New.of(all.newToBoard())),
        overview.exceptions().map(all -> ExceptionResponse.Counts.of(all.counts())));
  }

  private static List<ItemResponse> items(List<BoardOverview.Item> items) {
    return items.stream()
        .map(item -> new ItemResponse(item.kind(), item.title(), item.detail()))
        .toList();
  }
}
