package org.candour.document.read.table;

import static org.candour.document.read.table.OpenDocumentStyles.points;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.poi.ss.util.CellRangeAddress;
import org.candour.document.read.table.SheetGrid.Corner;

/** Reads all of an .ods sheet but its text. Whatever is not listed here gives a remark. */
record OdsOverlays(OpenDocumentStyles styles, SheetGrid grid) {
  private static final Pattern GROUP =
      Pattern.compile(
          "table-(header-)?(rows|columns)|table-(row|column)-group|shapes|g|a|conditional-formats");
  private static final Pattern HARMLESS =
      Pattern.compile(
          "forms|named-expressions|table-protection|table-source|cell-range-source|detective|soft-page-break|title|desc");
  private static final Pattern BETWEEN =
      Pattern.compile("(?:cell-content-is-)?(not-)?between\\(([^,]*),([^,]*)\\)");
  private static final Pattern CONTAINS = Pattern.compile("contains-text\\(\"([^\"]*)\"\\)");
  private static final Pattern ADDRESS =
      Pattern.compile(
          "\\.(" + Condition.REFERENCE + ")(?::[^.]*\\.(" + Condition.REFERENCE + "))?");

  /** Reads an element of a cell, or of the sheet if the row is negative. */
  void read(XmlElement element, int row, int column) {
    switch (element.name()) {
      case "annotation" -> grid.remark(row, column, SheetRemarks.COMMENT);
      case "control" -> grid.remark(row, column, SheetRemarks.CONTROLS);
      case "line", "connector", "polyline", "sparkline-groups" -> grid.remark(SheetRemarks.DRAWING);
      case "frame",
          "custom-shape",
          "rect",
          "ellipse",
          "circle",
          "polygon",
          "regular-polygon",
          "path",
          "caption" ->
          readShape(element, new Corner(Math.max(0, row), 0, column, 0));
      case "conditional-format" -> readRules(element);
      default -> {
        if (GROUP.matcher(element.name()).matches()) {
          element.children().forEach(child -> read(child, row, column));
        } else if (!HARMLESS.matcher(element.name()).matches()) {
          grid.remark(row, column, SheetRemarks.UNKNOWN);
        }
      }
    }
  }

  private void readShape(XmlElement shape, Corner anchor) {
    grid.remark(shape.child("object-ole").exists() ? SheetRemarks.EMBEDDED : SheetRemarks.DRAWING);
    if (!shape.flag("table-background", false)
        && (shape.child("image").exists()
            || !styles.property("graphic", shape.get("style-name"), "fill").equals("none"))) {
      Corner from = anchor.plus(points(shape.get("y"), 0), points(shape.get("x"), 0));
      grid.cover(from, from.plus(points(shape.get("height"), 0), points(shape.get("width"), 0)));
    }
  }

  void readPageStyle(String tableStyle) {
    if (styles
        .find("master-page", styles.property("table", tableStyle, "master-page-name"))
        .children()
        .stream()
        .filter(header -> header.flag("display", true))
        .flatMap(header -> header.descendants("p"))
        .filter(line -> line.descendants("page-number").findAny().isEmpty())
        .flatMap(line -> line.descendants(XmlElement.TEXT))
        .anyMatch(
            text ->
                text.parent().name().matches("p|span")
                    && text.text().chars().anyMatch(Character::isLetterOrDigit))) {
      grid.remark(SheetRemarks.PAGE_HEADER);
    }
  }

  private void readRules(XmlElement format) {
    List<CellRangeAddress> ranges = ranges(format.get("target-range-address"));
    for (XmlElement entry : format.children()) {
      if (entry.name().matches("condition|date-is")) {
        grid.rule(ranges, rule(entry));
      } else {
        grid.remark(SheetRemarks.CONDITIONAL);
        entry
            .children("color-scale-entry")
            .forEach(
                stop ->
                    grid.rule(
                        ranges,
                        ConditionalRule.shade(OpenDocumentStyles.colour(stop.get("color")))));
        if (!entry.flag("show-value", true)) {
          grid.rule(ranges, ConditionalRule.NO_NUMBERS);
        }
      }
    }
  }

  /** Reads a rule in either of the ways in which it is stored: with the sheet, or in a style. */
  ConditionalRule rule(XmlElement entry) {
    String style = entry.get("apply-style-name") + entry.get("style");
    CellFormat ofText = OpenDocumentStyles.effectOf(styles.dataStyle(style, null));
    CellFormat ofNumber = OpenDocumentStyles.effectOf(styles.dataStyle(style, 1.0));
    return new ConditionalRule(
        condition(entry),
        ofText.over(ofNumber).over(styles.changes(OpenDocumentStyles.CELL, style)),
        true);
  }

  private static Condition condition(XmlElement entry) {
    CellRangeAddress origin =
        ranges(entry.get("base-cell-address")).stream()
            .findFirst()
            .orElseGet(() -> new CellRangeAddress(0, 0, 0, 0));
    String test =
        (entry.get("value") + entry.get("condition"))
            .replaceFirst("^cell-content\\(\\)", "")
            .replaceFirst("^(?:formula-is|is-true-formula)\\((.*)\\)$", "$1")
            .replaceAll("\\[\\.(" + Condition.REFERENCE + ")]", "$1");
    Matcher between = BETWEEN.matcher(test);
    if (between.matches()) {
      return Condition.cellIs(
          Condition.OPERATORS.indexOf(between.group(1) == null ? "between" : "notBetween"),
          between.group(2),
          between.group(3),
          origin);
    }
    Matcher contains = CONTAINS.matcher(test);
    return contains.matches()
        ? Condition.onText(text -> text.contains(contains.group(1).toUpperCase(Locale.ROOT)))
        : Condition.parse(test, origin);
  }

  private static List<CellRangeAddress> ranges(String addresses) {
    return ADDRESS
        .matcher(addresses.replaceAll("'[^']*'", ""))
        .results()
        .map(
            range ->
                CellRangeAddress.valueOf(
                    range.group(1)
                        + ":"
                        + Objects.requireNonNullElse(range.group(2), range.group(1))))
        .toList();
  }
}
