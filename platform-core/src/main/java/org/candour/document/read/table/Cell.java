package org.candour.document.read.table;

import java.io.Serializable;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A cell of a table.
 *
 * @param text the content as the file's own application displays it
 * @param isoDate for a cell stored as a date or time, its value to the precision displayed: 2026,
 *     2026-01, 2026-01-14, 2026-01-14 14:35 or 14:35; otherwise empty
 * @param fill the background colour as #RRGGBB, or empty; conditional formatting is not applied
 * @param struck whether the whole text is struck through
 * @param merged whether this is a copy of the cell above, with which it is merged
 * @param concealed whether any text was left out because it cannot be seen
 * @param remarks how the text differs from what the file shows, as sentences for the user
 */
public record Cell(
    String text,
    String isoDate,
    String fill,
    boolean struck,
    boolean merged,
    boolean concealed,
    List<String> remarks)
    implements Serializable {
  public static final Cell EMPTY = of("");

  /** The text of a formula that was saved without its result. */
  static final String NO_RESULT = "#N/A";

  private static final Pattern ERROR =
      Pattern.compile("#(N/A|REF!|VALUE!|NAME\\?|DIV/0!|NUM!|NULL!|SPILL!|CALC!|#{3,})|Err:\\d{3}");

  public Cell(String text, String isoDate, String fill, boolean struck, boolean merged) {
    this(text, isoDate, fill, struck, merged, false, List.of());
  }

  public Cell {
    remarks = List.copyOf(remarks);
  }

  public static Cell of(String text) {
    return new Cell(text, "", "", false, false);
  }

  /** Returns whether there is no visible text. */
  public boolean isBlank() {
    return text.chars()
        .allMatch(
            c ->
                Character.isWhitespace(c)
                    || Character.isSpaceChar(c)
                    || Character.getType(c) == Character.FORMAT);
  }

  /** Returns whether the cell shows a spreadsheet error in place of a value. */
  public boolean isError() {
    return ERROR.matcher(text.strip()).matches();
  }

  Cell remarked(Collection<String> more) {
    return new Cell(
        text,
        isoDate,
        fill,
        struck,
        merged,
        concealed,
        Stream.concat(remarks.stream(), more.stream()).distinct().toList());
  }

  /** Returns the cell without its content, and with the reason. */
  Cell withheld(String reason) {
    return new Cell("", "", fill, false, merged, true, List.of(reason));
  }

  Cell mergedCopy() {
    return new Cell(text, isoDate, fill, struck, true, concealed, remarks);
  }
}
