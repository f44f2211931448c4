package org.candour.web.reporting.board;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.board.ExceptionBlocks;
import org.candour.application.reporting.board.PaperBlock;
import org.candour.application.reporting.board.PaperLayout;
import org.candour.application.reporting.comparison.ComparisonService;
import org.candour.application.reporting.exceptions.ExceptionCounts;
import org.candour.document.write.pdf.Passage;

/**
 * View model of the exceptions on Overview. Each list has one item, or none if it would be empty.
 *
 * @param linked whether the reader may open the Exceptions page
 */
public record ExceptionsPart(
    List<Named> named,
    List<PaperBlock> kinds,
    List<BoardOverviewPage.Card> returns,
    boolean linked) {

  /** The reviews whose exceptions are new to the board. */
  public record Named(String headline, Passage.StatusTable table) {}

  static ExceptionsPart of(
      Caller caller, PaperLayout paper, UnaryOperator<Passage.StatusTable> dates) {
    return new ExceptionsPart(
        paper
            .ofKind(PaperBlock.Kind.EXCEPTIONS)
            .map(block -> new Named(block.heading(), dates.apply(ExceptionBlocks.table(block))))
            .toList(),
        paper.ofKind(PaperBlock.Kind.EXCEPTION_KINDS).toList(),
        paper
            .ofKind(PaperBlock.Kind.LATE_RETURNS)
            .map(
                block ->
                    new BoardOverviewPage.Card(
                        block.heading(),
                        BoardOverviewPage.shares(block.rows(), true),
                        List.of(),
                        block.note()))
            .toList(),
        ComparisonService.isOpenTo(caller));
  }

  public boolean isShown() {
    return !Stream.of(named, kinds, returns).allMatch(List::isEmpty);
  }

  public String definition() {
    return ExceptionCounts.DEFINITION;
  }
}
