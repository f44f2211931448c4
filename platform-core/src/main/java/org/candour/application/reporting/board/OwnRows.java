package org.candour.application.reporting.board;

import java.util.List;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Counting;
import org.candour.application.reporting.figures.Viewpoint;
import org.candour.application.reporting.smallnumbers.SmallNumbers;

/**
 * Decides which rows a chart counts. That is all of them, unless the reader can open all but a few:
 * then any total would reveal those few by subtraction, so it counts the rest and says so.
 */
record OwnRows(Counting counting, boolean onlyOwn, String note) {

  static OwnRows of(Viewpoint viewpoint, List<CountedRow> all, String noun) {
    Counting whole = viewpoint.counting(all);
    if (whole.hasFewUnopened()) {
      return onlyOwn(viewpoint, all, noun);
    }
    String unopened = SmallNumbers.PROTECTED.count(whole.unopened()).withNoun(noun);
    String inclusion =
        whole.unopened() == 0 ? "" : "This includes " + unopened + " that you cannot open. ";
    return new OwnRows(whole, false, whole.isExact() ? "" : inclusion + SmallNumbers.NOTE);
  }

  /** Counts only the rows that the reader may see one by one. */
  static OwnRows onlyOwn(Viewpoint viewpoint, List<CountedRow> all, String noun) {
    List<CountedRow> own = CountedRow.matching(all, row -> viewpoint.canSee(row.review()));
    return new OwnRows(
        viewpoint.counting(own),
        true,
        "This leaves out "
            + SmallNumbers.PROTECTED.count((long) all.size() - own.size()).withNoun(noun)
            + " that you cannot open.");
  }

  /** Returns the end of a headline that may not be true of the whole partnership. */
  String qualifier() {
    return onlyOwn ? ", not counting cases closed to you" : "";
  }

  boolean includes(CountedRow row) {
    return !onlyOwn || counting.viewpoint().canSee(row.review());
  }
}
