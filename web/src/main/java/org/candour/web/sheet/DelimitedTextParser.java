package org.candour.web.sheet;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Parses delimited text, such as CSV or TSV, as saved by spreadsheet applications. */
final class DelimitedTextParser {
  private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

  private final String text;
  private final char separator;
  private final List<SheetTable.Row> rows = new ArrayList<>();
  private final StringBuilder cell = new StringBuilder();
  private List<String> cells = new ArrayList<>();
  private int number;

  private DelimitedTextParser(String text, char separator) {
    this.text = text;
    this.separator = separator;
  }

  /**
   * Decodes as UTF-16 if there is a byte order mark for it, otherwise as UTF-8, falling back to
   * Windows-1252, which Excel uses for CSV in the UK.
   */
  static String decode(byte[] bytes) {
    int first = bytes.length > 1 ? ((bytes[0] & 0xff) << 8) | (bytes[1] & 0xff) : 0;
    if (first == 0xfffe || first == 0xfeff) {
      Charset wide = first == 0xfffe ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_16BE;
      return new String(bytes, 2, bytes.length - 2, wide);
    }
    try {
      String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      return text.startsWith("\ufeff") ? text.substring(1) : text;
    } catch (CharacterCodingException older) {
      return new String(bytes, WINDOWS_1252);
    }
  }

  /**
   * Parses the rows. An unclosed quote puts the rest of the text in its cell, as in a spreadsheet.
   */
  static List<SheetTable.Row> rows(String text, char separator) {
    return new DelimitedTextParser(text, separator).read();
  }

  private List<SheetTable.Row> read() {
    boolean quoted = false;
    for (int at = 0; at < text.length() && rows.size() < SpreadsheetReader.MAX_ROWS; at++) {
      char c = text.charAt(at);
      if (quoted) {
        boolean twice = c == '"' && at + 1 < text.length() && text.charAt(at + 1) == '"';
        if (c == '"' && !twice) {
          quoted = false;
        } else {
          cell.append(c);
          at += twice ? 1 : 0;
        }
      } else if (c == '"' && cell.toString().isBlank()) {
        cell.setLength(0);
        quoted = true;
      } else if (c == separator) {
        endCell();
      } else if (c == '\n' || (c == '\r' && !text.startsWith("\n", at + 1))) {
        endRow();
      } else if (c != '\r') {
        cell.append(c);
      }
    }
    if (!cell.isEmpty() || !cells.isEmpty()) {
      endRow();
    }
    return rows;
  }

  private void endCell() {
    if (cells.size() < XlsxWorkbookReader.MAX_COLUMNS) {
      cells.add(cell.toString());
    }
    cell.setLength(0);
  }

  private void endRow() {
    endCell();
    number++;
    if (cells.stream().anyMatch(value -> !value.isBlank())) {
      rows.add(new SheetTable.Row(number, cells));
    }
    cells = new ArrayList<>();
  }
}
