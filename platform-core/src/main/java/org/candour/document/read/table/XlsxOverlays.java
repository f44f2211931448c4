package org.candour.document.read.table;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.poi.ss.util.CellRangeAddress;
import org.candour.document.read.office.ExcelText;
import org.candour.document.read.table.SheetGrid.Corner;
import org.candour.document.read.visible.Appearance;

/** Reads all of an .xlsx worksheet but its cells. Whatever is not listed here gives a remark. */
record XlsxOverlays(XlsxStyles styles, SheetGrid grid) {
  /** These are read with the cells, or through the parts that they refer to. */
  private static final String READ_ELSEWHERE =
      "sheetFormatPr|cols|conditionalFormattings?|drawing|legacyDrawing|tableParts";

  private static final String HARMLESS =
      "sheetPr|dimension|sheetCalcPr|sheetProtection|protectedRanges|autoFilter|sortState|"
          + "dataConsolidate|customSheetViews|phoneticPr|dataValidations|hyperlinks|printOptions|"
          + "pageMargins|pageSetup|rowBreaks|colBreaks|customProperties|cellWatches|ignoredErrors|"
          + "smartTags|webPublishItems|PLV";
  private static final Pattern SILENT = Pattern.compile(READ_ELSEWHERE + "|" + HARMLESS);
  private static final double UNITS_PER_POINT = 12_700;

  void readSheet(XmlElement sheet) {
    sheet.children().forEach(this::readElement);
    sheet
        .descendants("cfRule")
        .sorted(Comparator.comparingInt(rule -> rule.integer("priority", 0)))
        .forEach(this::readRule);
  }

  private void readElement(XmlElement element) {
    switch (element.name()) {
      case "sheetData",
          "mergeCells",
          "sheetViews",
          "extLst",
          "ext",
          "AlternateContent",
          "Choice",
          "Fallback" ->
          element.children().forEach(this::readElement);
      case "mergeCell" -> grid.merge(CellRangeAddress.valueOf(element.get("ref")));
      case "sheetView" -> {
        if (!element.flag("showZeros", true)) {
          grid.hideZeros();
        }
      }
      case "headerFooter" -> {
        if (element.children().stream().map(XmlElement::text).anyMatch(ExcelText::headerHasWords)) {
          grid.remark(SheetRemarks.PAGE_HEADER);
        }
      }
      case "controls" -> grid.remark(SheetRemarks.CONTROLS);
      case "oleObjects" -> grid.remark(SheetRemarks.EMBEDDED);
      case "picture", "legacyDrawingHF", "drawingHF", "sparklineGroups" ->
          grid.remark(SheetRemarks.DRAWING);
      default -> {
        if (!SILENT.matcher(element.name()).matches()) {
          grid.remark(SheetRemarks.UNKNOWN);
        }
      }
    }
  }

  private void readRule(XmlElement rule) {
    List<CellRangeAddress> ranges =
        Arrays.stream(
                (rule.parent().get("sqref") + rule.parent().child("sqref").text()).split("\\s+"))
            .filter(range -> !range.isEmpty())
            .map(XlsxOverlays::range)
            .toList();
    String type = rule.get("type");
    if (ranges.isEmpty() || type.matches("colorScale|dataBar|iconSet")) {
      grid.remark(SheetRemarks.CONDITIONAL);
      rule.child("colorScale")
          .children("color")
          .forEach(
              stop ->
                  grid.rule(ranges, ConditionalRule.shade(styles.colour(stop, Appearance.WHITE))));
      if (!rule.child(type).flag("showValue", true)) {
        grid.rule(ranges, ConditionalRule.NO_NUMBERS);
      }
    } else {
      grid.rule(
          ranges,
          new ConditionalRule(
              condition(rule, ranges.get(0)), styles.ofRule(rule), rule.flag("stopIfTrue", false)));
    }
  }

  /** A range such as A:C has no rows of its own. */
  private static CellRangeAddress range(String text) {
    CellRangeAddress range = CellRangeAddress.valueOf(text);
    return new CellRangeAddress(
        Math.max(0, range.getFirstRow()),
        range.getLastRow() < 0 ? Integer.MAX_VALUE : range.getLastRow(),
        Math.max(0, range.getFirstColumn()),
        range.getLastColumn() < 0 ? Integer.MAX_VALUE : range.getLastColumn());
  }

  private static Condition condition(XmlElement rule, CellRangeAddress origin) {
    String first = rule.firstChild().text();
    String sought = rule.get("text").toUpperCase(Locale.ROOT);
    if (rule.get("type").matches(".*(Text|With)") && !sought.matches("[^*?~]+")) {
      return Condition.UNDECIDED;
    }
    return switch (rule.get("type")) {
      case "expression" -> Condition.parse(first, origin);
      case "cellIs" ->
          Condition.cellIs(
              Condition.OPERATORS.indexOf(rule.get("operator")),
              first,
              rule.children().size() > 1 ? rule.children().get(1).text() : "",
              origin);
      case "containsText" -> Condition.onText(text -> text.contains(sought));
      case "notContainsText" -> Condition.onText(text -> !text.contains(sought));
      case "beginsWith" -> Condition.onText(text -> text.startsWith(sought));
      case "endsWith" -> Condition.onText(text -> text.endsWith(sought));
      case "containsBlanks" -> Condition.onText(String::isBlank);
      case "notContainsBlanks" -> Condition.onText(text -> !text.isBlank());
      case "containsErrors" -> Condition.onText(text -> Cell.of(text).isError());
      case "notContainsErrors" -> Condition.onText(text -> !Cell.of(text).isError());
      default -> Condition.UNDECIDED;
    };
  }

  void readTable(XmlElement table) {
    grid.table(
        new XlsxTable(
            range(table.get("ref")),
            table,
            styles.tableStyle(table.child("tableStyleInfo").get("name"))));
  }

  void readComments(XmlElement comments) {
    Stream.concat(comments.descendants("comment"), comments.descendants("threadedComment"))
        .map(comment -> range(comment.get("ref")))
        .forEach(at -> grid.remark(at.getFirstRow(), at.getFirstColumn(), SheetRemarks.COMMENT));
  }

  /** Excel's older drawings are often not well-formed XML. Most are only the boxes of comments. */
  void readLegacyDrawing(String markup) {
    if (Pattern.compile("ObjectType=[\"'](?!Note)").matcher(markup).find()) {
      grid.remark(SheetRemarks.DRAWING);
    }
  }

  void readDrawing(XmlElement drawing) {
    for (XmlElement anchor : drawing.children()) {
      grid.remark(SheetRemarks.DRAWING);
      if (!anchor.name().endsWith("Anchor")) {
        readDrawing(anchor);
        continue;
      }
      Corner from = moved(corner(anchor.child("from")), anchor.child("pos"), "y", "x");
      XmlElement shape = anchor.child("sp");
      if (!anchor.child("cxnSp").exists()
          && !shape.child("spPr").child("noFill").exists()
          && !shape.child("nvSpPr").child("cNvPr").flag("hidden", false)) {
        grid.cover(
            from,
            anchor.child("to").exists()
                ? corner(anchor.child("to"))
                : moved(from, anchor.child("ext"), "cy", "cx"));
      }
    }
  }

  private static Corner moved(Corner from, XmlElement by, String down, String right) {
    return from.plus(by.decimal(down, 0) / UNITS_PER_POINT, by.decimal(right, 0) / UNITS_PER_POINT);
  }

  private static Corner corner(XmlElement at) {
    return new Corner(
        (int) number(at, "row"),
        number(at, "rowOff") / UNITS_PER_POINT,
        (int) number(at, "col"),
        number(at, "colOff") / UNITS_PER_POINT);
  }

  private static double number(XmlElement parent, String name) {
    return parent.child(name).exists() ? Double.parseDouble(parent.child(name).text()) : 0;
  }
}
