package org.candour.document.read.table;

import java.util.Map;
import org.apache.poi.ss.util.CellRangeAddress;

/** A range that is formatted as a table, with the parts of its style by name. */
record XlsxTable(CellRangeAddress range, XmlElement table, Map<String, CellFormat> style) {
  CellFormat format(int row, int column) {
    XmlElement shown = table.child("tableStyleInfo");
    int down = row - range.getFirstRow() - table.integer("headerRowCount", 1);
    int across = column - range.getFirstColumn();
    return part("headerRow", down < 0)
        .over(part("totalRow", row > range.getLastRow() - table.integer("totalsRowCount", 0)))
        .over(part("firstColumn", across == 0 && shown.flag("showFirstColumn", false)))
        .over(
            part(
                "lastColumn",
                column == range.getLastColumn() && shown.flag("showLastColumn", false)))
        .over(
            part(
                down % 2 == 0 ? "firstRowStripe" : "secondRowStripe",
                down >= 0 && shown.flag("showRowStripes", false)))
        .over(
            part(
                across % 2 == 0 ? "firstColumnStripe" : "secondColumnStripe",
                down >= 0 && shown.flag("showColumnStripes", false)))
        .over(part("wholeTable", true));
  }

  private CellFormat part(String name, boolean applies) {
    return applies ? style.getOrDefault(name, CellFormat.NONE) : CellFormat.NONE;
  }
}
