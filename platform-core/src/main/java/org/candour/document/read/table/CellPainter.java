package org.candour.document.read.table;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.poi.hssf.record.PaletteRecord;
import org.candour.document.read.table.StoredCell.Run;
import org.candour.document.read.visible.Appearance;
import org.candour.document.read.visible.VisibleText;

/** Works out what a person sees in one cell of a workbook. */
final class CellPainter {
  private final NumberFormatter numbers;
  private final PaletteRecord palette;
  private final Map<String, List<FormatSection>> formats = new HashMap<>();

  CellPainter(NumberFormatter numbers, PaletteRecord palette) {
    this.numbers = numbers;
    this.palette = palette;
  }

  /**
   * Paints a cell, leaving out text that any outcome of its conditional formats would hide.
   *
   * @param table what the style of its table gives it
   * @param width in points
   */
  Cell paint(StoredCell stored, CellFormat table, List<CellFormat> outcomes, double width) {
    Cell cell = paintOne(stored, table, outcomes.get(0), width);
    for (CellFormat outcome : outcomes.subList(1, outcomes.size())) {
      Cell other = paintOne(stored, table, outcome, width);
      boolean differs = !other.text().equals(cell.text());
      if (differs && other.concealed()) {
        return cell.withheld(SheetRemarks.MAY_BE_HIDDEN);
      }
      if (differs || other.struck() != cell.struck()) {
        cell = cell.remarked(List.of(SheetRemarks.MAY_DIFFER));
      }
    }
    return cell;
  }

  private Cell paintOne(StoredCell stored, CellFormat table, CellFormat conditional, double width) {
    if (stored.isBlank()) {
      return new Cell("", "", stored.format().fill(), false, false);
    }
    List<FormatSection> sections =
        formats.computeIfAbsent(
            Objects.requireNonNullElse(conditional.over(stored.format()).code(), ""),
            FormatSection::parse);
    Double number = stored.number();
    FormatSection section =
        number == null
            ? FormatSection.forText(sections)
            : FormatSection.forNumber(sections, number);
    CellFormat top =
        section.colour() < 0
            ? conditional
            : CellFormat.colours(ExcelColours.indexed(section.colour(), palette), null)
                .over(conditional);
    boolean showsValue = section.showsText() || (number != null && section.showsNumber());
    List<Run> runs = withLiterals(stored.runs(), section);
    String date = stored.isoDate();
    VisibleText seen = new VisibleText();
    if (showsValue && number != null && stored.runs().isEmpty()) {
      Cell formatted =
          numbers.format(
              number, sections.stream().map(FormatSection::code).collect(Collectors.joining(";")));
      runs = List.of(new Run(formatted.text(), CellFormat.NONE));
      date = formatted.isoDate();
      // programs disagree on engineering notation, and on the minus sign after a condition
      if (section.code().matches(".*#0.*E[+-].*")
          || (number < 0 && !sections.get(0).test().isEmpty())) {
        seen.remark(SheetRemarks.NUMBER);
      }
    }

    if (!showsValue && (number == null || section.literals().get(0).isBlank())) {
      seen.remark(VisibleText.CONCEALED);
    }
    double room = width / Math.max(1, runs.stream().mapToInt(run -> run.text().length()).sum());
    for (Run run : runs) {
      CellFormat format = top.over(inTable(run.format().over(stored.format()), table));
      seen.append(run.text(), format.appearance(room));
      TableCollector.requireCellLength(seen.length());
      if (format.traits().contains(CellFormat.Trait.NOT_UNDERSTOOD)) {
        seen.remark(SheetRemarks.UNKNOWN);
      }
    }
    return cell(seen, date, stored.format().fill());
  }

  private static List<Run> withLiterals(List<Run> text, FormatSection section) {
    List<Run> runs = new ArrayList<>();
    for (int i = 0; i < section.literals().size(); i++) {
      if (i > 0) {
        runs.addAll(text);
      }
      if (!section.literals().get(i).isEmpty()) {
        runs.add(new Run(section.literals().get(i), CellFormat.NONE));
      }
    }
    return runs;
  }

  /** A table's style colours the cells that have no fill, and their text if it is plain black. */
  private static CellFormat inTable(CellFormat own, CellFormat table) {
    if (own.paper() != null) {
      return own;
    }
    return own.ink() == null || own.ink() == Appearance.BLACK ? table.over(own) : own.over(table);
  }

  private static Cell cell(VisibleText seen, String date, String fill) {
    boolean struck = !seen.whollyStruck().isEmpty();
    List<String> remarks = new ArrayList<>(seen.remarks());
    boolean concealed = remarks.contains(VisibleText.CONCEALED);
    if (struck) {
      remarks.remove(VisibleText.STRUCK);
    }
    String text = struck ? seen.whollyStruck() : seen.text();
    return new Cell(
        remarks.isEmpty() ? text : text.strip(),
        concealed ? "" : date,
        fill,
        struck,
        false,
        concealed,
        remarks);
  }
}
