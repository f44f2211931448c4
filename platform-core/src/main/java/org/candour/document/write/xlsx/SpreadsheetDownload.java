package org.candour.document.write.xlsx;

import java.io.IOException;
import java.io.OutputStream;

/**
 * A list to download as a workbook.
 *
 * @param name the file name, without its extension
 */
public record SpreadsheetDownload(String name, SpreadsheetWriter.Content content) {
  /** The media type of an .xlsx file. */
  public static final String TYPE =
      "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

  public void writeTo(OutputStream out) throws IOException {
    SpreadsheetWriter.write(out, content);
  }
}
