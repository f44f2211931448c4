package org.candour.document.write.xlsx;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A list to download as a workbook.
 *
 * @param name the file name, without its extension
 */
public record SpreadsheetDownload(String name, SpreadsheetWriter.Content content) {
  /** The media type of an .xlsx file. */
  public static final String TYPE =
      "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

  /** Keeps a name with several filters within what a file system allows. */
  private static final int LONGEST_LABEL = 50;

  /** Returns a copy whose name also says whose list it is and how it was filtered. */
  public SpreadsheetDownload describedAs(String owner, List<String> filters) {
    String description =
        Stream.concat(Stream.of(owner), filters.stream())
            .map(
                label ->
                    label
                        .codePoints()
                        .limit(LONGEST_LABEL)
                        .mapToObj(Character::toString)
                        .collect(Collectors.joining())
                        .strip())
            .collect(Collectors.joining(", "));
    return new SpreadsheetDownload(name + " (" + description + ")", content);
  }

  public void writeTo(OutputStream out) throws IOException {
    SpreadsheetWriter.write(out, content);
  }
}
