package org.candour.document.write.xlsx;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;

/** Reads a generated workbook back with an independent library. */
public final class WorkbookReadBack {
  private WorkbookReadBack() {}

  /** Returns the rows of one sheet. Dates appear as serial numbers. */
  public static List<List<String>> rows(SpreadsheetWriter.Content content, int sheet)
      throws IOException {
    try (ReadableWorkbook book = new ReadableWorkbook(new ByteArrayInputStream(file(content)))) {
      return book.getSheet(sheet).orElseThrow().read().stream()
          .map(WorkbookReadBack::cells)
          .toList();
    }
  }

  static byte[] file(SpreadsheetWriter.Content content) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    SpreadsheetWriter.write(out, content);
    return out.toByteArray();
  }

  private static List<String> cells(Row row) {
    return row.stream()
        .filter(Objects::nonNull)
        .map(cell -> cell.getType() == CellType.FORMULA ? "calculated" : text(cell))
        .toList();
  }

  private static String text(Cell cell) {
    return cell.getType() == CellType.NUMBER
        ? cell.asNumber().stripTrailingZeros().toPlainString()
        : cell.getText();
  }
}
