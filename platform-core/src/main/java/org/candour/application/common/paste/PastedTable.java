package org.candour.application.common.paste;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.sections.Markdown;
import org.candour.document.read.visible.HtmlStyles;
import org.candour.document.read.visible.VisibleText;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** Copies a table as a plain grid, so that each value keeps its row and column. */
record PastedTable(HtmlStyles styles, Set<String> remarks) {
  static final String MERGED = "Merged cells are separated, with their text in the first cell.";
  static final String NESTED =
      "A table inside a table is written in its cell, with a semicolon between its rows.";

  private static final int MOST_CELLS = 20_000;

  static boolean areTooLarge(Document page) {
    return page.select("td, th, col").stream()
            .mapToLong(
                cell -> (long) span(cell, "colspan") * span(cell, "rowspan") * span(cell, "span"))
            .sum()
        > MOST_CELLS;
  }

  void copy(Element table, Element target) {
    parts(table, "caption").forEach(caption -> copyWithin(caption, target));
    List<Element> rows = parts(table, "tr");
    if (rows.size() == 1 && rows.get(0).childrenSize() == 1) {
      // One cell is a value from a spreadsheet, or a box around some paragraphs.
      copyWithin(rows.get(0).child(0), target);
      return;
    }
    List<Boolean> hidden = new ArrayList<>();
    for (Element column : parts(table, "col")) {
      hidden.addAll(Collections.nCopies(span(column, "span"), styles.of(column).hidden()));
    }
    Map<Integer, Integer> freeFrom = new HashMap<>();
    List<List<String>> grid = new ArrayList<>();
    for (int index = 0; index < rows.size(); index++) {
      List<String> cells = shown(cells(rows.get(index), index, freeFrom), hidden);
      if (!cells.isEmpty() && !styles.of(rows.get(index)).hidden()) {
        grid.add(cells);
      }
    }
    if (grid.stream().flatMap(List::stream).anyMatch(cell -> !cell.isEmpty())) {
      append(grid, target);
    }
  }

  private void append(List<List<String>> grid, Element target) {
    if (target.nameIs("td")) {
      remarks.add(NESTED);
      target
          .appendElement("p")
          .text(
              grid.stream().map(row -> String.join(" | ", row)).collect(Collectors.joining("; ")));
      return;
    }
    target.appendElement("table").text(Markdown.table(grid));
  }

  /** Reads a row, given the first row in which each column is not part of a cell above. */
  private List<String> cells(Element row, int index, Map<Integer, Integer> freeFrom) {
    List<String> cells = new ArrayList<>();
    for (Element cell : row.select("> td, > th")) {
      while (freeFrom.getOrDefault(cells.size(), 0) > index) {
        cells.add("");
      }
      int across = span(cell, "colspan");
      int down = span(cell, "rowspan");
      // Excel also spans the empty cells that a long value runs over.
      if (across * down > 1 && styles.value(cell, "mso-ignore").isEmpty()) {
        remarks.add(MERGED);
      }
      for (int part = 0; part < across; part++) {
        freeFrom.put(cells.size(), index + down);
        cells.add(part == 0 ? words(cell) : "");
      }
    }
    return cells;
  }

  private List<String> shown(List<String> cells, List<Boolean> hidden) {
    List<String> shown =
        IntStream.range(0, cells.size())
            .filter(column -> column >= hidden.size() || !hidden.get(column))
            .mapToObj(cells::get)
            .toList();
    if (shown.size() < cells.size()) {
      remarks.add(VisibleText.CONCEALED);
    }
    return shown;
  }

  private String words(Element cell) {
    Element copy = new Element("td");
    copyWithin(cell, copy);
    return copy.text();
  }

  private void copyWithin(Element element, Element target) {
    new VisibleHtml(styles, remarks, target).copy(element);
  }

  private static List<Element> parts(Element table, String name) {
    return table.children().stream()
        .flatMap(group -> Stream.concat(Stream.of(group), group.children().stream()))
        .filter(part -> part.nameIs(name))
        .toList();
  }

  private static int span(Element cell, String attribute) {
    String span = cell.attr(attribute);
    return span.matches("[1-9]\\d{0,3}") ? Integer.parseInt(span) : 1;
  }
}
