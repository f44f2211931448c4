package org.candour.document.write.pdf;

import static org.candour.document.write.pdf.BookletHtmlBuilder.escape;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Writes passages as HTML for {@link PaperStyles}, in groups that decide where a page may end. */
final class PassageHtml {
  /** A chapter with less layout cost than this fills about a third of a page at most. */
  private static final int SHORT_CHAPTER = 2_500;

  private final StringBuilder out = new StringBuilder();
  private final TableHtml tables = new TableHtml(out);
  private final List<ReportBlock> blocks;
  private final Map<String, Integer> pages;
  private final boolean margin;
  private final int titleLevel;

  private PassageHtml(
      List<ReportBlock> blocks, Map<String, Integer> pages, boolean margin, int titleLevel) {
    this.blocks = blocks;
    this.pages = pages;
    this.margin = margin;
    this.titleLevel = titleLevel;
  }

  /**
   * Returns the HTML of these blocks.
   *
   * @param pages the page of each block, as far as a list of contents needs it
   * @param margin whether text lines up with the answers in labelled rows
   * @param titleLevel the level of the heading above them: 1 for a paper, and 2 for a pack's part
   */
  static String of(
      List<ReportBlock> blocks, Map<String, Integer> pages, boolean margin, int titleLevel) {
    PassageHtml html = new PassageHtml(blocks, pages, margin, titleLevel);
    html.body();
    return html.out.toString();
  }

  /** Groups each block with what introduces it. A short chapter is one group. */
  private void body() {
    int from = 0;
    for (int last = 0; last < blocks.size(); last++) {
      boolean chapterGoesOn = last + 1 < blocks.size() && !isChapter(last + 1);
      boolean shortChapter = isChapter(from) && from > 0 && !startsLongChapter(from);
      if (!blocks.get(last).keepWithNext() && !(shortChapter && chapterGoesOn)) {
        group(from, last);
        from = last + 1;
      }
    }
  }

  private void group(int from, int last) {
    ReportBlock block = blocks.get(last);
    String place =
        (last + 1 == blocks.size() ? " last" : "") + (startsLongChapter(from) ? " opening" : "");
    if (block.passage() instanceof Passage.Labelled labelled && labelled.heading().isEmpty()) {
      rowGroups(blocks.subList(from, last), block, labelled);
      return;
    }
    out.append("<div class=\"").append(breaking(block)).append(place).append("\">");
    blocks.subList(from, last + 1).forEach(this::block);
    out.append("</div>");
  }

  private static String breaking(ReportBlock block) {
    if (block.isShort()) {
      return "whole";
    }
    return block.passage() instanceof Passage.Words || block.passage() instanceof Passage.Answer
        ? "flowing"
        : "long";
  }

  /**
   * Keeps only the first row with its introduction. A row that may cross a page starts a table of
   * its own, so that its label is not left alone at the foot of one.
   */
  private void rowGroups(
      List<ReportBlock> introduction, ReportBlock block, Passage.Labelled labelled) {
    int count = labelled.rows().size();
    boolean firstIsWhole = block.isShortRow(0);
    int from = introduction.isEmpty() ? endOfRun(block, 0, count) : 1;
    out.append("<div class=\"").append(firstIsWhole ? "" : "flowing");
    out.append(firstIsWhole && !introduction.isEmpty() ? "whole" : "").append("\">");
    introduction.forEach(this::block);
    open(block);
    labelled(block, labelled, 0, from);
    out.append("</div></div>");
    while (from < count) {
      int to = endOfRun(block, from, count);
      out.append(block.isShortRow(from) ? "<div>" : "<div class=\"flowing\">");
      labelled(block, labelled, from, to);
      out.append("</div>");
      from = to;
    }
  }

  private static int endOfRun(ReportBlock block, int from, int count) {
    int to = from + 1;
    while (to < count && block.isShortRow(to)) {
      to++;
    }
    return to;
  }

  private boolean isChapter(int index) {
    return blocks.get(index).passage() instanceof Passage.Chapter;
  }

  private boolean startsLongChapter(int index) {
    return isChapter(index)
        && PrintSize.of(
                    blocks.stream()
                        .skip(index + 1L)
                        .map(ReportBlock::passage)
                        .takeWhile(passage -> !(passage instanceof Passage.Chapter))
                        .toList())
                .cost()
            > SHORT_CHAPTER;
  }

  private void block(ReportBlock block) {
    Passage passage = block.passage();
    if (passage instanceof Passage.Chapter || passage instanceof Passage.Heading) {
      String style = block.level() == 1 ? "section" : "heading";
      text(
          heading(block),
          " id=\"" + block.id() + "\" class=\"" + style + "\"",
          block.number() + block.title());
    } else if (passage instanceof Passage.Table table) {
      tables.table(block, table);
    } else {
      open(block);
      content(block, heading(block));
      out.append("</div>");
    }
  }

  private String heading(ReportBlock block) {
    return "h" + (block.level() + titleLevel);
  }

  private void open(ReportBlock block) {
    out.append("<div id=\"").append(block.id()).append("\" class=\"");
    out.append(block.kind().toLowerCase(Locale.ROOT));
    out.append(indents(block) && !(block.passage() instanceof Passage.Answer) ? " in" : "");
    out.append(block.ruled() ? " after" : "").append("\">");
  }

  private boolean indents(ReportBlock block) {
    return margin && block.fitsBesideMargin();
  }

  private void content(ReportBlock block, String heading) {
    Passage passage = block.passage();
    if (passage instanceof Passage.Contents) {
      contents(heading);
    } else if (passage instanceof Passage.RunIn runIn) {
      runIn("p", runIn);
    } else if (passage instanceof Passage.Verdict verdict) {
      runIn("p", new Passage.RunIn(verdict.text(), ("\n" + verdict.detail()).stripTrailing()));
    } else if (passage instanceof Passage.ClosingNote note) {
      runIn("p", note.text());
    } else if (passage instanceof Passage.Numbered list) {
      out.append("<ol>");
      list.items().forEach(item -> runIn("li", item));
      out.append("</ol>");
    } else if (passage instanceof Passage.StatusTable table) {
      tables.statusTable(table);
    } else if (passage instanceof Passage.Answer answer) {
      text(heading, " class=\"minor\"", answer.question());
      text("p", indents(block) ? " class=\"in\"" : "", answer.text());
    } else if (passage instanceof Passage.Subheading subheading) {
      text(heading, " class=\"minor\"", subheading.text());
    } else if (passage instanceof Passage.Items list) {
      out.append(ListHtml.of(list));
    } else if (passage instanceof Passage.Points points) {
      out.append("<ul>");
      points.texts().forEach(point -> text("li", "", point));
      out.append("</ul>");
    } else if (passage instanceof Passage.KeyFigures figures) {
      figures.rows().forEach(tables::figures);
    } else if (passage instanceof Passage.Labelled labelled) {
      labelled(block, labelled, 0, labelled.rows().size());
    } else if (passage instanceof Passage.Facts facts) {
      tables.facts(block, facts);
    } else if (passage instanceof Passage.Panel panel) {
      panelTitle(panel, heading);
      block.children().forEach(this::block);
    } else if (passage instanceof Passage.Bars bars) {
      tables.bars(block, bars);
    } else if (passage instanceof Passage.Picture picture) {
      out.append(BookletHtmlBuilder.image(picture));
    } else {
      PlainPassages.texts(passage).forEach(words -> text("p", "", words));
    }
  }

  private void runIn(String name, Passage.RunIn runIn) {
    out.append('<').append(name).append('>').append(escape(runIn.before()));
    text("b", "", runIn.bold());
    out.append(escape(runIn.rest())).append("</").append(name).append('>');
  }

  private void labelled(ReportBlock block, Passage.Labelled labelled, int from, int to) {
    if (labelled.heading().isEmpty()) {
      out.append("<table>");
    } else {
      out.append("<table class=\"return\"><colgroup><col")
          .append(TableHtml.millimetres(block.labelWidth()));
      out.append("/><col/></colgroup><thead><tr><th scope=\"col\" colspan=\"2\">");
      titled(heading(block), "section", labelled.heading(), labelled.detail());
      out.append("</th></tr></thead>");
    }
    out.append("<tbody>");
    for (int index = from; index < to; index++) {
      Passage.Labelled.Row row = labelled.rows().get(index);
      out.append("<tr id=\"")
          .append(block.rowId(index))
          .append(row.isMain() ? "\" class=\"main\"" : "\"");
      out.append(block.isShortRow(index) ? ">" : " style=\"page-break-inside: auto\">");
      out.append("<th scope=\"row\" class=\"label\"")
          .append(TableHtml.paddedTo(block.labelWidth()))
          .append('>');
      if (row.bold()) {
        runIn("p", new Passage.RunIn(row.label(), ""));
      } else {
        text("p", "", row.label());
      }
      text("p", row.urgent() ? " class=\"note urgent\"" : " class=\"note\"", row.note());
      out.append("</th><td class=\"said\">");
      block.inRow(index).forEach(this::block);
      out.append("</td></tr>");
    }
    out.append("</tbody></table>");
  }

  private void panelTitle(Passage.Panel panel, String heading) {
    if (panel.title().isEmpty()) {
      text("p", " class=\"note\"", panel.detail());
    } else {
      titled(heading, "minor", panel.title(), panel.detail());
    }
  }

  private void titled(String heading, String style, String title, String detail) {
    out.append('<')
        .append(heading)
        .append(" class=\"")
        .append(style)
        .append("\">")
        .append(escape(title));
    text("span", " class=\"note\"", "  " + detail);
    out.append("</").append(heading).append('>');
  }

  private void contents(String heading) {
    text(heading, " class=\"heading\"", "Contents");
    out.append("<table><tbody>");
    for (ReportBlock chapter : blocks) {
      if (!chapter.number().isEmpty()) {
        String link = " href=\"#" + chapter.id() + "\" title=\"" + escape(chapter.title()) + "\"";
        out.append("<tr><th scope=\"row\" style=\"width: 92%\">");
        text("b", "", chapter.number());
        text("a", link, chapter.title());
        out.append("</th>");
        element("td", " class=\"number\"", String.valueOf(pages.getOrDefault(chapter.id(), 0)));
        out.append("</tr>");
      }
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
