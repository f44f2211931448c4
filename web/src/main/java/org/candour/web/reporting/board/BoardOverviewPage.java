package org.candour.web.reporting.board;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.application.reporting.board.BoardOverviewService;
import org.candour.application.reporting.board.PaperBlock;
import org.candour.application.reporting.board.PaperLayout;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.rule.Sentence;

/**
 * View model of the board paper on screen.
 *
 * @param period the heading of its figures
 */
public record BoardOverviewPage(
    String day,
    LateTable late,
    List<PaperBlock> decisions,
    ExceptionsPart exceptions,
    String period,
    List<Card> cards,
    List<PaperBlock> method) {

  /** One figure, with bars or with lines of text. */
  public record Card(String heading, List<Meter> meters, List<Count> counts, String note) {}

  /** A bar whose length, and the part of it that is filled, are percentages of the card's width. */
  public record Meter(String label, String text, int length, int filled, boolean late) {}

  public record Count(String label, String text) {}

  /** Returns today's Overview. */
  public static BoardOverviewPage of(BoardOverviewService.Position position) {
    return of(
        position,
        PaperLayout.LAST_12_MONTHS,
        table -> StatusTables.withBriefDates(table, position.day()));
  }

  /** Returns a board paper, which keeps its own dates because it may be read years later. */
  public static BoardOverviewPage of(BoardOverviewService.Position position, String period) {
    return of(position, period, UnaryOperator.identity());
  }

  private static BoardOverviewPage of(
      BoardOverviewService.Position position,
      String period,
      UnaryOperator<Passage.StatusTable> dates) {
    PaperLayout paper = position.paper();
    return new BoardOverviewPage(
        Sentence.day(position.day()),
        LateTable.of(position.caller(), paper, dates),
        paper.ofKind(PaperBlock.Kind.DECISIONS).toList(),
        ExceptionsPart.of(position.caller(), paper, dates),
        period,
        paper.figures().stream().map(BoardOverviewPage::card).toList(),
        paper.ofKind(PaperBlock.Kind.METHOD).toList());
  }

  private static Card card(PaperBlock block) {
    return switch (block.kind()) {
      case TIMELINESS ->
          new Card(block.heading(), timeliness(block.rows()), List.of(), block.note());
      case COMPLETED ->
          new Card(block.heading(), shares(block.rows(), false), List.of(), block.note());
      default -> new Card(block.heading(), List.of(), counts(block), block.note());
    };
  }

  /** Every line after the first is a way of being late. */
  private static List<Meter> timeliness(List<List<String>> rows) {
    int total = rows.stream().mapToInt(cells -> number(cells, 1)).sum();
    return rows.stream()
        .filter(cells -> number(cells, 1) > 0)
        .map(
            cells ->
                new Meter(
                    cells.get(0),
                    cells.get(1),
                    0,
                    percent(number(cells, 1), total),
                    rows.indexOf(cells) > 0))
        .toList();
  }

  /** Each row has a name, a part and its whole. */
  static List<Meter> shares(List<List<String>> rows, boolean late) {
    int most = rows.stream().mapToInt(cells -> number(cells, 2)).max().orElse(0);
    return rows.stream()
        .map(
            cells ->
                new Meter(
                    cells.get(0),
                    cells.get(1) + " of " + cells.get(2),
                    percent(number(cells, 2), most),
                    percent(number(cells, 1), most),
                    late))
        .toList();
  }

  /** Leaves out the last line, because the heading gives that total. */
  private static List<Count> counts(PaperBlock block) {
    List<String> columns = block.kind().columns();
    return block.rows().stream()
        .limit(Math.max(0, block.lines().size() - 1))
        .map(
            cells ->
                new Count(
                    cells.get(0),
                    IntStream.range(1, cells.size())
                        .filter(column -> number(cells, column) > 0)
                        .mapToObj(
                            column ->
                                cells.get(column)
                                    + " "
                                    + Sentence.uncapitalise(columns.get(column)))
                        .collect(Collectors.joining(", "))))
        .toList();
  }

  private static int number(List<String> cells, int column) {
    return Integer.parseInt(cells.get(column));
  }

  private static int percent(int part, int whole) {
    return (int) Math.ceil(100.0 * part / whole);
  }
}
