package org.candour.document.read.table;

import java.io.Serializable;
import java.util.List;

/**
 * The tables of a file, in their order.
 *
 * @param unreadSheets how many more sheets there are beyond the {@link TableLimits limit}
 * @param notes what was left out or assumed in the whole file, as sentences for the user
 */
public record TableFile(List<Sheet> sheets, int unreadSheets, List<String> notes)
    implements Serializable {
  public TableFile {
    sheets = List.copyOf(sheets);
    notes = List.copyOf(notes);
  }
}
