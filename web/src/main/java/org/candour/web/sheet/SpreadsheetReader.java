package org.candour.web.sheet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.config.cleanup.SavedTextCleaner;
import org.candour.config.error.NonTextFormat;
import org.candour.proof.ByteString;

/** Reads an uploaded spreadsheet: an XLSX workbook, or delimited text in any supported encoding. */
public final class SpreadsheetReader {
  /** Maximum number of non-empty rows read from one table. */
  static final int MAX_ROWS = 5_100;

  private static final int OLD_WORKBOOK = 0xD0;

  private SpreadsheetReader() {}

  /**
   * Returns the candidate tables: one per sheet of a workbook, or one per possible delimiter of a
   * text file.
   */
  public static List<SheetTable> read(ByteString file) throws UnreadableSpreadsheetException {
    byte[] bytes = file.array();
    if (bytes.length == 0) {
      throw new UnreadableSpreadsheetException(
          "This file is empty. Check that it opens on your computer. If it is"
              + " stored online, download it first");
    }
    if (bytes.length > 3 && bytes[0] == 'P' && bytes[1] == 'K') {
      return new XlsxWorkbookReader(new ZipPartReader(file)).tables();
    }
    if (bytes.length > 3 && (bytes[0] & 0xff) == OLD_WORKBOOK) {
      throw new UnreadableSpreadsheetException(
          "This workbook is in an old Excel format or has a password. Save it as an Excel"
              + " Workbook (.xlsx) without a password, and choose it again");
    }
    Optional<NonTextFormat> other = SavedTextCleaner.detectNonTextFormat(bytes);
    if (other.isPresent()) {
      throw new UnreadableSpreadsheetException(
          "This is "
              + other.get().displayName()
              + ". Choose an Excel workbook (.xlsx) or a CSV file");
    }
    String text = DelimitedTextParser.decode(bytes);
    if (text.indexOf('\0') >= 0) {
      throw new UnreadableSpreadsheetException(
          "This file is not a spreadsheet. Choose an Excel workbook (.xlsx) or a CSV file");
    }
    List<SheetTable> tables = new ArrayList<>();
    for (char separator : new char[] {',', ';', '\t'}) {
      tables.add(new SheetTable("", DelimitedTextParser.rows(text, separator)));
    }
    return tables;
  }
}
