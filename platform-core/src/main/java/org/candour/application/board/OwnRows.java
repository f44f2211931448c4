package org.candour.application.board;

import java.util.List;
import org.candour.application.disclosure.Disclosure;
import org.candour.application.figures.CountedRow;
import org.candour.application.figures.Counting;
import org.candour.application.figures.Viewpoint;

/**
 * Decides which rows a chart counts. That is all of them, unless the reader can open all but a few:
 * then any total would reveal those few by subtraction, so it counts the rest and says so.
 */
record OwnRows(Counting counting, boolean onlyOwn, String note) {

  static OwnRows of(Viewpoint viewpoint, List<CountedRow> all, String noun) {
    Counting whole = viewpoint.counting(all);
    String unopened = Plural.of(Disclosure.PROTECTED.count(whole.unopened()), noun);
    if (whole.hasFewUnopened()) {
      return new OwnRows(
          viewpoint.counting(CountedRow.matching(all, row -> viewpoint.mayOpen(row.review()))),
          true,
          "This leaves out " + unopened + " that you cannot open.");
    }
    return new OwnRows(
        whole,
        false,
        whole.isExact()
            ? ""
            : (whole.unopened() == 0 ? "" : "This includes " + unopened + " that you cannot open. ")
                + Disclosure.NOTE);
  }

  boolean includes(CountedRow row) {
    return !onlyOwn || counting.viewpoint().mayOpen(row.review());
  }
}
