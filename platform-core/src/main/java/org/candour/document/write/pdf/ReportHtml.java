package org.candour.document.write.pdf;

import static org.candour.document.write.pdf.BookletHtmlBuilder.escape;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;

/** The HTML from which a paper in the {@link ReportStyle} is laid out. */
final class ReportHtml {
  private static final String STYLES = readStyles("/pdf/report.css");
  private static final String BRIEFING = readStyles("/pdf/briefing.css");

  /** A chapter with less layout cost than this fills about a third of a page at most. */
  private static final int SHORT_CHAPTER = 2_500;

  private final StringBuilder out = new StringBuilder();
  private final List<ReportBlock> blocks;
  private final Map<String, Integer> pages;

  private ReportHtml(List<ReportBlock> blocks, Map<String, Integer> pages) {
    this.blocks = blocks;
    this.pages = pages;
  }

  /** Returns the document, given the page of each block as far as that is known. */
  static String of(GeneratedPaper paper, BookletHtmlBuilder markup, Map<String, Integer> pages) {
    ReportStyle style = paper.style().orElseThrow();
    ReportHtml html = new ReportHtml(ReportBlock.of(paper.passages()), pages);
    style
        .cover()
        .ifPresentOrElse(
            cover -> html.cover(paper, style, cover), () -> html.masthead(paper, style));
    html.out.append(style.cover().isPresent() ? "<div class=\"covered\">" : "<div>");
    html.out.append(markup.warning(paper.passages(), "it"));
    html.body();
    return markup.document(
        (style.isBriefing() ? STYLES + BRIEFING : STYLES)
            .replace("{header}", markup.cssString(style.header()))
            .replace("{footer}", markup.cssString(style.footer())),
        html.out + "</div>");
  }

  private static String readStyles(String path) {
    try (InputStream in = ReportHtml.class.getResourceAsStream(path)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void cover(GeneratedPaper paper, ReportStyle style, ReportStyle.Cover cover) {
    CoverSizes sizes = CoverSizes.of(paper, style, cover);
    out.append("<div class=\"cover\"><div class=\"top\"><div class=\"marking\">");
    text("p", "", paper.marking());
    out.append("</div><div class=\"owner\"").append(size(sizes.name())).append('>');
    paper.letterhead().ifPresent(this::owner);
    out.append("</div>");
    text("h1", size(sizes.title()), paper.title());
    text("p", " class=\"subtitle\"" + size(sizes.title()), style.subtitle());
    text("p", " class=\"strapline\"" + size(sizes.strapline()), cover.strapline());
    out.append("</div><div class=\"foot\"").append(size(sizes.foot())).append('>');
    text("p", " class=\"partners\"", String.join("\n", cover.partners()));
    for (int i = 0; i < cover.notes().size(); i++) {
      text("p", i == 0 ? "" : " class=\"small\"", cover.notes().get(i));
    }
    out.append("</div></div>");
  }

  private static String size(int points) {
    return " style=\"font-size: " + points + "pt\"";
  }

  private void masthead(GeneratedPaper paper, ReportStyle style) {
    if (style.isBriefing()) {
      text("h1", "", paper.title());
      return;
    }
    out.append("<div class=\"masthead\">");
    paper.letterhead().ifPresent(this::owner);
    text("h1", "", paper.title());
    text("p", " class=\"subtitle\"", style.subtitle());
    out.append("</div>");
  }

  private void owner(Letterhead letterhead) {
    letterhead
        .logo()
        .map(BookletHtmlBuilder::image)
        .ifPresent(logo -> out.append("<div class=\"logo\">").append(logo).append("</div>"));
    text("p", " class=\"name\"", letterhead.organisation());
  }

  /** Groups each block with what introduces it. A short chapter is one group. */
  private void body() {
    int from = 0;
    for (int last = 0; last < blocks.size(); last++) {
      boolean chapterGoesOn = last + 1 < blocks.size() && !isChapter(last + 1);
      boolean shortChapter = isChapter(from) && from > 0 && !startsLongChapter(from);
      if (!blocks.get(last).keepWithNext() && !(shortChapter && chapterGoesOn)) {
        out.append("<div class=\"").append(blocks.get(last).isShort() ? "whole" : "long");
        out.append(last + 1 == blocks.size() ? " last" : "");
        out.append(startsLongChapter(from) ? " opening\">" : "\">");
        blocks.subList(from, last + 1).forEach(this::block);
        out.append("</div>");
        from = last + 1;
      }
    }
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
    String id = " id=\"" + block.id() + "\"";
    String heading = "h" + (block.level() + 1);
    if (passage instanceof Passage.Chapter) {
      text(heading, id + " class=\"chapter\"", block.number() + block.title());
    } else if (passage instanceof Passage.Heading) {
      text(heading, id + " class=\"heading\"", block.title());
    } else if (passage instanceof Passage.Table table) {
      table(block, table);
    } else {
      out.append("<div")
          .append(id)
          .append(" class=\"")
          .append(block.kind().toLowerCase(Locale.ROOT))
          .append("\">");
      content(block, heading);
      out.append("</div>");
    }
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
      statusTable(table);
    } else if (passage instanceof Passage.Answer answer) {
      text(heading, " class=\"minor\"", answer.question());
      text("p", "", answer.text());
    } else if (passage instanceof Passage.Subheading subheading) {
      text(heading, " class=\"minor\"", subheading.text());
    } else if (passage instanceof Passage.Items list) {
      out.append(ListHtml.of(list));
    } else if (passage instanceof Passage.Points points) {
      out.append("<ul>");
      points.texts().forEach(point -> text("li", "", point));
      out.append("</ul>");
    } else if (passage instanceof Passage.KeyFigures figures) {
      figures.rows().forEach(this::figures);
    } else if (passage instanceof Passage.Panel panel) {
      panelTitle(panel, heading);
      block.children().forEach(this::block);
    } else if (passage instanceof Passage.Bars bars) {
      bars(block, bars);
    } else if (passage instanceof Passage.Picture picture) {
      out.append(BookletHtmlBuilder.image(picture));
    } else {
      PlainPassages.texts(passage).forEach(words -> text("p", "", words));
    }
  }

  private void runIn(String name, Passage.RunIn runIn) {
    out.append('<').append(name).append('>');
    text("b", "", runIn.bold());
    out.append(escape(runIn.rest())).append("</").append(name).append('>');
  }

  private void statusTable(Passage.StatusTable table) {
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
    text("p", " class=\"source\"", row.dateNote());
    out.append("</td></tr>");
  }

  private void statusLabel(String attributes, Passage.StatusTable.Label label) {
    out.append("<th scope=\"row\"").append(attributes).append('>');
    text("p", "", label.text());
    text("p", " class=\"source\"", label.source());
    text("p", " class=\"source\"", label.note());
    out.append("</th>");
  }

  private void panelTitle(Passage.Panel panel, String heading) {
    if (panel.title().isEmpty()) {
      text("p", " class=\"note\"", panel.detail());
      return;
    }
    out.append('<').append(heading).append(" class=\"minor\">").append(escape(panel.title()));
    text("span", " class=\"note\"", "  " + panel.detail());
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

  private void figures(List<Passage.KeyFigures.Figure> row) {
    out.append("<table><tbody><tr>");
    for (Passage.KeyFigures.Figure figure : row) {
      out.append("<td>");
      text("p", " class=\"value\"", figure.value());
      text("p", "", figure.caption());
      out.append("</td>");
    }
    out.append("</tr></tbody></table>");
  }

  private void bars(ReportBlock block, Passage.Bars bars) {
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

  private void table(ReportBlock block, Passage.Table table) {
    List<Integer> widths = ColumnWidths.inReport(table);
    List<String> alignments =
        table.numericColumns().stream().map(numeric -> numeric ? " class=\"number\"" : "").toList();
    out.append("<table id=\"").append(block.id()).append("\" class=\"data");
    out.append(ColumnWidths.isDense(table) ? " dense" : "").append("\">");
    if (table.hasHeads()) {
      out.append("<thead><tr>");
      for (int i = 0; i < widths.size(); i++) {
        element(
            "th",
            alignments.get(i) + " scope=\"col\" style=\"width: " + widths.get(i) + "%\"",
            table.heads().get(i));
      }
      out.append("</tr></thead>");
    }
    out.append("<tbody>");
    for (int row = 0; row < table.rows().size(); row++) {
      out.append("<tr id=\"")
          .append(block.rowId(row))
          .append(table.isTotal(row) ? "\" class=\"total\"" : "\"")
          .append(TextFlow.breaking(table.rows().get(row)))
          .append('>');
      IntFunction<String> width = i -> table.hasHeads() ? "" : TextFlow.width(widths.get(i));
      element("th", " scope=\"row\"" + width.apply(0), table.cell(row, 0));
      for (int i = 1; i < widths.size(); i++) {
        element("td", alignments.get(i) + width.apply(i), table.cell(row, i));
      }
      out.append("</tr>");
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
