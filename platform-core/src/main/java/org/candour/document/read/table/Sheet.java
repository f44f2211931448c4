package org.candour.document.read.table;

import java.io.Serializable;
import java.util.List;
import java.util.Set;
import org.apache.poi.ss.util.CellReference;

/**
 * A worksheet, a table in a document, or the content of a CSV file.
 *
 * @param hiddenColumns zero-based indexes
 * @param truncated whether reading stopped at a {@link TableLimits limit}, so that rows are missing
 * @param notes what was left out or assumed in this sheet, as sentences for the user
 */
public record Sheet(
    String name,
    boolean hidden,
    List<Row> rows,
    Set<Integer> hiddenColumns,
    boolean truncated,
    List<String> notes)
    implements Serializable {
  public Sheet {
    rows = List.copyOf(rows);
    hiddenColumns = Set.copyOf(hiddenColumns);
    notes = List.copyOf(notes);
  }

  /** Returns the number of columns in the widest row. */
  public int width() {
    return rows.stream().mapToInt(row -> row.cells().size()).max().orElse(0);
  }

  /** Converts a zero-based column index to letters: A to Z, then AA and so on. */
  public static String columnLetter(int column) {
    return CellReference.convertNumToColString(column);
  }
}
