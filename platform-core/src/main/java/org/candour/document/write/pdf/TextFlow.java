package org.candour.document.write.pdf;

import static org.candour.document.write.pdf.BookletHtmlBuilder.escape;

import java.util.ArrayList;
import java.util.List;

/**
 * Passages as a sequence of blocks (paragraphs, answers, table rows), any range of which can be
 * turned into HTML. This lets a long text be laid out a segment at a time.
 */
final class TextFlow {
  /** The layout cost of one segment: about 150 chronology rows, or 80 pages of prose. */
  private static final long SEGMENT_COST = 300_000;

  private static final long PAGE_COST = 4_000;

  private final List<Block> blocks = new ArrayList<>();

  /**
   * One block.
   *
   * @param row the index of the row if the passage is a table with rows, otherwise -1
   * @param widths the column widths of the whole table, so that all its segments agree
   * @param level the heading element for a question
   */
  private record Block(Passage passage, int row, List<Integer> widths, String level, long cost) {}

  /** A question is one level below the heading before it, so a screen reader skips no level. */
  TextFlow(String questionLevel, List<Passage> passages) {
    String level = questionLevel;
    for (Passage passage : PlainPassages.of(passages)) {
      if (passage instanceof Passage.Table table && !table.rows().isEmpty()) {
        List<Integer> widths = ColumnWidths.of(table);
        for (int row = 0; row < table.rows().size(); row++) {
          blocks.add(new Block(table, row, widths, level, PrintSize.cost(table.rows().get(row))));
        }
      } else {
        blocks.add(
            new Block(
                passage,
                -1,
                List.of(),
                level,
                PrintSize.cost(PlainPassages.texts(passage).toList())));
      }
      level = passage instanceof Passage.Heading ? "h3" : level;
    }
  }

  int size() {
    return blocks.size();
  }

  /** The id of a block's element. */
  static String id(int index) {
    return "b" + index;
  }

  /** The exclusive end of the segment that starts at this block. */
  int segmentEnd(int from) {
    int end = from;
    for (long cost = 0; end < size() && (cost < SEGMENT_COST || isHeading(end - 1)); end++) {
      cost += blocks.get(end).cost();
    }
    return end;
  }

  private boolean isHeading(int index) {
    Passage passage = blocks.get(index).passage();
    return passage instanceof Passage.Heading || passage instanceof Passage.Subheading;
  }

  /** Whether this block is a table row that follows another row. */
  boolean continuesTable(int index) {
    return blocks.get(index).row() > 0;
  }

  /** Whether the block's page number is reported: see {@link Passage#anchorCount}. */
  boolean isMarked(int index) {
    return blocks.get(index).passage().anchorCount() > 0;
  }

  String html(int from, int to) {
    StringBuilder out = new StringBuilder();
    for (int index = from; index < to; index++) {
      Block block = blocks.get(index);
      if (block.row() >= 0 && block.passage() instanceof Passage.Table table) {
        if (index == from || block.row() == 0) {
          openTable(out, table, block.widths());
        }
        out.append("<tr id=\"")
            .append(id(index))
            .append('"')
            .append(breaking(table.rows().get(block.row())))
            .append('>');
        for (int i = 0; i < block.widths().size(); i++) {
          element(
              out,
              "td",
              table.hasHeads() ? "" : width(block.widths().get(i)),
              table.cell(block.row(), i));
        }
        out.append("</tr>");
        if (index == to - 1 || !continuesTable(index + 1)) {
          out.append("</tbody></table>");
        }
      } else if (block.passage() instanceof Passage.Words words
          && index + 1 < to
          && blocks.get(index + 1).passage() instanceof Passage.Picture) {
        element(out, "p", " class=\"caption\" id=\"" + id(index) + "\"", words.text());
      } else {
        prose(out, block, " id=\"" + id(index) + "\"");
      }
    }
    return out.toString();
  }

  private static void openTable(StringBuilder out, Passage.Table table, List<Integer> widths) {
    out.append("<table class=\"entries\">");
    if (!table.hasHeads()) {
      out.append("<tbody>");
      return;
    }
    out.append("<thead><tr>");
    for (int i = 0; i < widths.size(); i++) {
      element(out, "th", width(widths.get(i)), table.heads().get(i));
    }
    out.append("</tr></thead><tbody>");
  }

  private static void prose(StringBuilder out, Block block, String id) {
    if (block.passage() instanceof Passage.Words words) {
      element(out, "p", id, words.text());
    } else if (block.passage() instanceof Passage.Answer answer) {
      element(out, block.level(), " class=\"question\"" + id, answer.question());
      element(out, "p", "", answer.text());
    } else if (block.passage() instanceof Passage.Heading heading) {
      element(out, "h2", " class=\"heading\"" + id, heading.text());
    } else if (block.passage() instanceof Passage.Subheading subheading) {
      element(out, block.level(), " class=\"question\"" + id, subheading.text());
    } else if (block.passage() instanceof Passage.Items list) {
      out.append("<div class=\"items\"")
          .append(id)
          .append('>')
          .append(ListHtml.of(list))
          .append("</div>");
    } else if (block.passage() instanceof Passage.Points points) {
      out.append("<ul").append(id).append('>');
      points.texts().forEach(text -> element(out, "li", "", text));
      out.append("</ul>");
    } else if (block.passage() instanceof Passage.Picture picture) {
      out.append("<div class=\"picture\"").append(id).append('>');
      out.append(BookletHtmlBuilder.image(picture));
      out.append("</div>");
    } else { // a table with only a header row is not a table to a screen reader
      element(out, "p", id, "There are no entries.");
    }
  }

  static void element(StringBuilder out, String name, String attributes, String text) {
    out.append('<').append(name).append(attributes).append('>').append(escape(text));
    out.append("</").append(name).append('>');
  }

  static String width(int percent) {
    return " style=\"width: " + percent + "%\"";
  }

  /** Lets a row that is longer than a page start where it falls. */
  static String breaking(List<String> row) {
    return row.stream().anyMatch(cell -> PrintSize.cost(List.of(cell)) > PAGE_COST)
        ? " style=\"page-break-inside: auto\""
        : "";
  }
}
