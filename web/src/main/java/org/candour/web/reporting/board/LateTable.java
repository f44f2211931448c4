package org.candour.web.reporting.board;

import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.board.LateBlocks;
import org.candour.application.reporting.board.PaperBlock;
import org.candour.application.reporting.board.PaperLayout;
import org.candour.application.reporting.late.LateList;
import org.candour.document.write.pdf.Passage;
import org.candour.web.common.Urls;

/** View model of one partnership's lists of late work. */
public record LateTable(
    String partnership, String base, PaperBlock verdict, List<Passage.StatusTable> tables) {

  public static LateTable of(Caller caller, LateList list) {
    return of(caller, new PaperLayout(new LateBlocks(list, item -> List.of()).all()));
  }

  static LateTable of(Caller caller, PaperLayout paper) {
    return new LateTable(
        caller.framework().name(),
        Urls.inPartnership(caller),
        paper.ofKind(PaperBlock.Kind.VERDICT).findFirst().orElseThrow(),
        paper.late());
  }
}
