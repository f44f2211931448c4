package org.candour.document.read.text;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Reads one table of a Word file, a row at a time, and gives each cell its table styles. */
final class DocxTable {
  private static final int MAX_SPAN = 100;

  /** The switches of {@code tblLook}, in the order of their bits from 0x20 in its older form. */
  private static final List<String> SWITCHES =
      List.of("firstRow", "lastRow", "firstColumn", "lastColumn", "noHBand", "noVBand");

  private final DocxText reader;
  private final TextCollector text;
  private final DocxPlace around;
  private List<DocxNode> styles = List.of();
  private DocxFormat table = new DocxFormat(List.of());

  /** A row waits for the next, because the last has a style of its own. */
  private DocxNode waiting = DocxNode.NONE;

  private int index;

  DocxTable(DocxText reader, DocxPlace around) {
    this.reader = reader;
    this.text = reader.text;
    this.around = around;
  }

  void read(DocxNode node) {
    text.startTable();
    reader.unwrap(
        node,
        around,
        (child, place) -> {
          switch (child.name) {
            case "tblPr" -> {
              styles = reader.styles.chain("table", child.child("tblStyle"));
              table =
                  new DocxFormat(
                      List.of(
                          DocxFormat.of("tblPr", List.of(styles)).levels().get(0),
                          child.children()));
            }
            case "tr" -> {
              row(waiting, false);
              waiting = child;
            }
            default -> reader.pass(child);
          }
        });
    row(waiting, true);
    text.endTable();
  }

  private void row(DocxNode row, boolean last) {
    DocxFormat format = DocxFormat.of("trPr", List.of(styles, List.of(row)));
    format.report(text);
    if (!row.exists() || format.get("del").exists()) {
      return;
    }
    DocxFormat exceptions = DocxFormat.of("tblPrEx", List.of(List.of(row)));
    table.report(text);
    exceptions.report(text);
    emptyCells(format.get("gridBefore").number(0));
    DocxNode height = format.get("trHeight");
    double room =
        height.get("hRule").equals("exact") && height.points("val") > 0
            ? height.points("val")
            : around.room();
    boolean unseen = format.get("hidden").isOn() || reader.isOffPage(table.points("tblInd", "w"));
    DocxNode shading = (exceptions.get("shd").exists() ? exceptions : table).get("shd");
    List<DocxNode> cells = row.find("tc");
    reader.unwrap(
        row,
        unseen ? around.within(0) : around,
        (child, place) -> {
          if (child.name.equals("tc")) {
            cell(
                child,
                place.styled(cellStyles(last, cells.indexOf(child), cells.size())),
                shading,
                room);
          } else {
            reader.pass(child);
          }
        });
    text.endRow();
    index++;
  }

  private void cell(DocxNode cell, DocxPlace place, DocxNode tableShading, double room) {
    DocxFormat format = DocxFormat.of("tcPr", List.of(place.tableStyles(), List.of(cell)));
    format.report(text);
    DocxColours colours = reader.styles.colours;
    Optional<Integer> fill =
        colours.shading(format.get("shd").exists() ? format.get("shd") : tableShading);
    boolean continued = continues(format.get("vMerge"));
    DocxPlace inside = (format.get("vMerge").exists() ? place : place.within(room)).on(fill);
    if (!format.get("cellDel").exists()) {
      reader.blocks(cell, continued || continues(format.get("hMerge")) ? inside.within(0) : inside);
    }
    if (Double.isFinite(inside.room())
        && inside.room() > 0
        && mayOverflow(cell, format.points("tcW", "w"), inside.room())) {
      text.remark(Remarks.CUT_OFF);
    }
    // The bands of a table style are decoration, so only the cell's own colour can mean something.
    text.endCell(
        fill.filter(colour -> cell.child("tcPr").has("shd"))
            .map(colour -> String.format(Locale.ROOT, "#%06X", colour))
            .orElse(""),
        continued);
    for (int i = 1; i < Math.min(MAX_SPAN, format.get("gridSpan").number(1)); i++) {
      text.spanColumn();
    }
  }

  private boolean mayOverflow(DocxNode cell, double width, double room) {
    DocxShapes layout = reader.shapes();
    return room
        < cell.find("p").stream()
            .mapToDouble(
                paragraph ->
                    layout.leastHeight(paragraph, true)
                        * (paragraph.find("br", "cr").size()
                            + Math.ceil(layout.greatestWidth(paragraph) / 2 / Math.max(width, 72))))
            .sum();
  }

  private static boolean continues(DocxNode merge) {
    return merge.exists() && !merge.value().equals("restart");
  }

  private void emptyCells(int count) {
    for (int i = 0; i < Math.min(MAX_SPAN, count); i++) {
      text.endCell();
    }
  }

  /** Returns the table's styles, then their conditional parts that apply, the weakest first. */
  private List<DocxNode> cellStyles(boolean lastRow, int column, int columns) {
    boolean top = index == 0 && looks("firstRow");
    boolean bottom = lastRow && looks("lastRow");
    boolean left = column == 0 && looks("firstColumn");
    boolean right = column == columns - 1 && looks("lastColumn");
    Map<String, Boolean> conditions = new LinkedHashMap<>();
    conditions.put("wholeTable", true);
    conditions.put(
        band(column, "firstColumn", "tblStyleColBandSize") + "Vert",
        !looks("noVBand") && !left && !right);
    conditions.put(
        band(index, "firstRow", "tblStyleRowBandSize") + "Horz",
        !looks("noHBand") && !top && !bottom);
    conditions.put(left ? "firstCol" : "lastCol", left || right);
    conditions.put(top ? "firstRow" : "lastRow", top || bottom);
    conditions.put(
        (top ? "n" : "s") + (left ? "w" : "e") + "Cell", (top || bottom) && (left || right));
    List<DocxNode> applied = new ArrayList<>(styles);
    conditions.values().removeIf(holds -> !holds);
    for (String type : conditions.keySet()) {
      styles.forEach(
          style ->
              style
                  .children("tblStylePr")
                  .filter(part -> part.get("type").equals(type))
                  .forEach(applied::add));
    }
    return applied;
  }

  private String band(int position, String heading, String size) {
    return "band"
        + (1 + (position - (looks(heading) ? 1 : 0)) / Math.max(1, table.get(size).number(1)) % 2);
  }

  private boolean looks(String name) {
    DocxNode look = table.get("tblLook");
    if (!look.get(name).isEmpty()) {
      return look.isOn(name);
    }
    int bits = look.exists() ? Integer.parseInt("0" + look.value(), 16) : 0x04A0;
    return (bits & (0x20 << SWITCHES.indexOf(name))) != 0;
  }
}
