package org.candour.web.sheet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.config.defect.OtherFile;
import org.candour.config.saved.SavedText;
import org.candour.proof.Octets;

/** Reads an uploaded spreadsheet: an XLSX workbook, or delimited text in any supported encoding. */
public final class SheetFile {
  /** Maximum number of non-empty rows read from one table. */
  static final int MOST_ROWS = 5_100;

  private static final int OLD_WORKBOOK = 0xD0;

  private SheetFile() {}

  /**
   * Returns the candidate tables: one per sheet of a workbook, or one per possible delimiter of a
   * text file.
   */
  public static List<SheetTable> read(Octets file) throws UnreadableList {
    byte[] bytes = file.array();
    if (bytes.length == 0) {
      throw new UnreadableList(
          "This file is empty. Open it on your computer to see whether it holds anything. If it is"
              + " kept online, download it first");
    }
    if (bytes.length > 3 && bytes[0] == 'P' && bytes[1] == 'K') {
      return new Workbook(new ZipParts(file)).tables();
    }
    if (bytes.length > 3 && (bytes[0] & 0xff) == OLD_WORKBOOK) {
      throw new UnreadableList(
          "This is a workbook of an older Excel, or one with a password. Save it as an Excel"
              + " Workbook (.xlsx) without a password, and choose it again");
    }
    Optional<OtherFile> other = SavedText.other(bytes);
    if (other.isPresent()) {
      throw new UnreadableList(
          "This is " + other.get().called() + ". Choose an Excel workbook (.xlsx) or a CSV file");
    }
    String text = SeparatedText.decoded(bytes);
    if (text.indexOf('\0') >= 0) {
      throw new UnreadableList(
          "This file is no spreadsheet. Choose an Excel workbook (.xlsx) or a CSV file");
    }
    List<SheetTable> tables = new ArrayList<>();
    for (char separator : new char[] {',', ';', '\t'}) {
      tables.add(new SheetTable("", SeparatedText.rows(text, separator)));
    }
    return tables;
  }
}
