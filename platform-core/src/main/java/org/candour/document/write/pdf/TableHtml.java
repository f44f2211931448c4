package org.candour.document.write.pdf;

import static org.candour.document.write.pdf.BookletHtmlBuilder.escape;

import java.util.List;

/** Writes the passages that are rows and columns of text as HTML. */
record TableHtml(StringBuilder out) {
  void table(ReportBlock block, Passage.Table table) {
    List<TableLayout.Column> columns = table.columns();
    out.append("<table id=\"").append(block.id()).append("\" class=\"data");
    out.append(ColumnWidths.isDense(table) ? " dense" : "");
    out.append(table.hasMarkedRows() ? " timeline" : "");
    out.append(table.hasGroups() ? " grouped" : "").append("\">");
    if (table.hasHeads()) {
      out.append("<thead><tr>");
      for (TableLayout.Column column : columns) {
        element(
            "th",
            " scope=\"col\"" + alignment(column) + TextFlow.width(column.percent()),
            column.head());
      }
      out.append("</tr></thead>");
    }
    out.append("<tbody>");
    for (int index = 0; index < table.rows().size(); index++) {
      TableLayout.Row row = table.row(index);
      out.append("<tr id=\"").append(block.rowId(index)).append('"');
      out.append(table.isTotal(index) ? " class=\"total\"" : rowClass(row.kind()));
      out.append(TextFlow.breaking(table.rows().get(index))).append('>');
      for (int i = 0; i < columns.size(); i++) {
        out.append(i == 0 ? "<th scope=\"row\"" : "<td").append(alignment(columns.get(i)));
        out.append(table.hasHeads() ? "" : TextFlow.width(columns.get(i).percent())).append('>');
        cell(row.cells().get(i));
        out.append(i == 0 ? "</th>" : "</td>");
      }
      out.append("</tr>");
    }
    out.append("</tbody></table>");
  }

  private static String alignment(TableLayout.Column column) {
    return column.rightAligned() ? " class=\"number\"" : "";
  }

  private static String rowClass(TableLayout.RowKind kind) {
    return switch (kind) {
      case PLAIN -> "";
      case MARKED -> " class=\"marked\"";
      case GROUP -> " class=\"item\"";
    };
  }

  private void cell(TableLayout.Cell cell) {
    String words = escape(cell.text());
    if (cell.part().isPresent()) {
      String target = BookletHtmlBuilder.PART_LINK + cell.part().getAsInt();
      words = "<a title=\"Page " + words + "\" href=\"" + target + "\">" + words + "</a>";
    }
    if (cell.isBold() && !words.isEmpty()) {
      words = (cell.isUrgent() ? "<b class=\"urgent\">" : "<b>") + words + "</b>";
    }
    out.append(cell.note().isEmpty() || words.isEmpty() ? words : "<p>" + words + "</p>");
    text("p", " class=\"note\"", cell.note());
  }

  /** Each row is a table, so that a screen reader gives an answer only its own label. */
  void facts(ReportBlock block, Passage.Facts facts) {
    List<Integer> widths = block.factWidths();
    for (List<Passage.Facts.Fact> row : facts.rows()) {
      int width = widths.stream().limit(row.size()).mapToInt(Integer::intValue).sum();
      out.append("<table class=\"whole\"").append(millimetres(width)).append("><tbody><tr>");
      for (int i = 0; i < row.size(); i++) {
        element("th", " scope=\"col\"" + paddedTo(widths.get(i)), row.get(i).label());
      }
      out.append("</tr><tr>");
      for (Passage.Facts.Fact fact : row) {
        element("td", fact.bold() ? " style=\"font-weight: bold\"" : "", fact.value());
      }
      out.append("</tr></tbody></table>");
    }
  }

  /** The library adds the padding of a label, which is 3mm, to a width that is not a share. */
  static String paddedTo(int width) {
    return millimetres(width - 3);
  }

  static String millimetres(int width) {
    return " style=\"width: " + width + "mm\"";
  }

  void statusTable(Passage.StatusTable table) {
    out.append("<table class=\"data\"><thead><tr>");
    for (int i = 0; i < table.heads().size(); i++) {
      element(
          "th",
          " scope=\"col\"" + TextFlow.width(Passage.StatusTable.PERCENT_WIDTHS.get(i)),
          table.heads().get(i));
    }
    out.append("</tr></thead><tbody>");
    for (Passage.StatusTable.Group group : table.groups()) {
      for (int i = 0; i < group.rows().size(); i++) {
        statusRow(group, i);
      }
    }
    out.append("</tbody></table>");
  }

  private void statusRow(Passage.StatusTable.Group group, int index) {
    Passage.StatusTable.Row row = group.rows().get(index);
    out.append("<tr").append(TextFlow.breaking(group.cells(index))).append('>');
    if (index == 0) {
      statusLabel(" class=\"group\"", group.heading());
    } else {
      out.append("<td class=\"continued\"></td>");
    }
    statusLabel("", row.what());
    element("td", "", row.detail());
    out.append("<td>");
    text("p", row.urgent() ? " class=\"urgent\"" : " class=\"changed\"", row.date());
    text("p", " class=\"note\"", row.dateNote());
    out.append("</td></tr>");
  }

  private void statusLabel(String attributes, Passage.StatusTable.Label label) {
    out.append("<th scope=\"row\"").append(attributes).append('>');
    text("p", "", label.text());
    text("p", " class=\"note\"", label.source());
    text("p", " class=\"note\"", label.note());
    out.append("</th>");
  }

  void figures(List<Passage.KeyFigures.Figure> row) {
    out.append("<table><tbody><tr>");
    for (Passage.KeyFigures.Figure figure : row) {
      out.append("<td>");
      text("p", " class=\"value\"", figure.value());
      text("p", "", figure.caption());
      out.append("</td>");
    }
    out.append("</tr></tbody></table>");
  }

  void bars(ReportBlock block, Passage.Bars bars) {
    out.append("<table><tbody>");
    for (int row = 0; row < bars.bars().size(); row++) {
      Passage.Bars.Bar bar = bars.bars().get(row);
      out.append("<tr id=\"").append(block.rowId(row)).append("\">");
      element("th", " scope=\"row\"", bar.label());
      out.append("<td>");
      // the plot is 100 mm wide, and a border needs no alternative text
      String length = " style=\"border-left-width: " + bars.percent(bar) + "mm\"";
      element("p", (bar.emphasised() ? " class=\"emphasised\"" : "") + length, bar.text());
      out.append("</td></tr>");
    }
    out.append("</tbody></table>");
  }

  /** Writes an element unless it would be empty. */
  private void text(String name, String attributes, String text) {
    if (!text.isBlank()) {
      element(name, attributes, text);
    }
  }

  private void element(String name, String attributes, String text) {
    TextFlow.element(out, name, attributes, text);
  }
}
