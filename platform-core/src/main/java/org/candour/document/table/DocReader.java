package org.candour.document.table;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.poi.hwpf.HWPFDocument;
import org.apache.poi.hwpf.usermodel.CharacterRun;
import org.apache.poi.hwpf.usermodel.Range;
import org.apache.poi.hwpf.usermodel.ShadingDescriptor;
import org.apache.poi.hwpf.usermodel.Table;
import org.apache.poi.hwpf.usermodel.TableCell;
import org.apache.poi.hwpf.usermodel.TableIterator;
import org.apache.poi.hwpf.usermodel.TableRow;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;

/** Reads the tables of a Word 97-2003 document with POI. */
final class DocReader {
  private DocReader() {}

  static void read(byte[] content, TableCollector tables) throws IOException {
    try (POIFSFileSystem ole = new POIFSFileSystem(new ByteArrayInputStream(content));
        HWPFDocument document = new HWPFDocument(ole)) {
      for (TableIterator all = new TableIterator(document.getRange()); all.hasNext(); ) {
        Table table = all.next();
        for (int row = 0; row < table.numRows() && !tables.isFull(); row++) {
          readRow(table.getRow(row), row + 1, tables);
        }
        tables.endTable();
      }
    }
  }

  private static void readRow(TableRow row, int number, TableCollector tables) {
    List<Integer> merged = new ArrayList<>();
    for (int column = 0; column < row.numCells(); column++) {
      TableCell cell = row.getCell(column);
      readCell(cell, column, tables);
      if (cell.isVerticallyMerged() && !cell.isFirstVerticallyMerged()) {
        merged.add(column);
      }
    }
    tables.endRow(number, false);
    merged.forEach(column -> tables.mergeWithAbove(column, number));
  }

  private static void readCell(TableCell cell, int column, TableCollector tables) {
    StringBuilder text = new StringBuilder();
    boolean hasStruck = false;
    boolean hasPlain = false;
    for (int i = 0; i < cell.numCharacterRuns(); i++) {
      CharacterRun run = cell.getCharacterRun(i);
      boolean visible = run.text().chars().anyMatch(c -> c > ' ');
      if (run.isMarkedDeleted() || run.isMarkedInserted()) {
        tables.noteOnFile(TableCollector.TRACKED_CHANGES);
      }
      if (run.isVanished() && visible) {
        tables.noteOnFile(TableCollector.HIDDEN_TEXT);
      } else if (!run.isMarkedDeleted()) {
        TableCollector.append(text, run.text());
        boolean struck = run.isStrikeThrough() || run.isDoubleStrikeThrough();
        hasStruck |= visible && struck;
        hasPlain |= visible && !struck;
      }
    }
    for (int i = 0; i < cell.numParagraphs(); i++) {
      if (cell.getParagraph(i).isInList()) {
        tables.noteOnSheet(TableCollector.NUMBERS);
      }
    }
    if (cell.text().contains("FORMDROPDOWN") || cell.text().contains("FORMCHECKBOX")) {
      tables.noteOnSheet(TableCollector.CONTROLS);
    }
    tables.textCell(column, clean(text.toString(), tables), fill(cell), hasStruck, hasPlain);
  }

  /** Replaces the control characters with which Word marks breaks, fields and references. */
  private static String clean(String text, TableCollector tables) {
    if (text.indexOf('\u0005') >= 0) {
      tables.noteOnFile(TableCollector.COMMENTS);
    }
    if (text.indexOf('\u0002') >= 0) {
      tables.noteOnFile(TableCollector.FOOTNOTES);
    }
    if (text.indexOf('\u0001') >= 0 || text.indexOf('\b') >= 0) {
      tables.noteOnSheet(TableCollector.PICTURES);
    }
    return Range.stripFields(text)
        .replaceAll("[\\r\\x07\\x0B\\f]", "\n")
        .replace('\t', ' ')
        .replace('\u001e', '-')
        .replaceAll("[\\p{Cntrl}&&[^\\n]]", "");
  }

  private static String fill(TableCell cell) {
    ShadingDescriptor shading = cell.getDescriptor().getShd();
    if (shading == null || shading.isEmpty() || shading.getCvBack().isEmpty()) {
      return "";
    }
    int bgr = shading.getCvBack().getValue();
    return bgr >>> 24 != 0 // automatic
        ? ""
        : String.format(Locale.ROOT, "#%06X", Integer.reverseBytes(bgr) >>> 8);
  }
}
