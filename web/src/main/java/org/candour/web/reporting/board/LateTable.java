package org.candour.web.reporting.board;

import java.util.List;
import java.util.function.UnaryOperator;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.board.ExplainedLateList;
import org.candour.application.reporting.board.PaperBlock;
import org.candour.application.reporting.board.PaperLayout;
import org.candour.document.write.pdf.Passage;
import org.candour.web.common.Urls;

/** View model of one partnership's lists of late work. */
public record LateTable(
    String partnership, String base, PaperBlock verdict, List<Passage.StatusTable> tables) {

  public static LateTable of(Caller caller, ExplainedLateList late) {
    return of(
        caller, late.tables(), table -> StatusTables.withBriefDates(table, late.list().day()));
  }

  static LateTable of(Caller caller, PaperLayout paper, UnaryOperator<Passage.StatusTable> dates) {
    return new LateTable(
        caller.framework().name(),
        Urls.inPartnership(caller),
        paper.ofKind(PaperBlock.Kind.VERDICT).findFirst().orElseThrow(),
        paper.late().stream().map(dates).toList());
  }
}
