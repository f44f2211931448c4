package org.candour.printing;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.printing.Booklet.Body;
import org.candour.printing.Booklet.Part;
import org.candour.printing.Booklet.Unfit;

/**
 * A booklet as the text that is set into pages. Attached files have empty pages in it, on which
 * they are drawn afterwards.
 *
 * @param sheets the pages of attached files, by the number of the part
 * @param unfit why attached files are not printed, by the number of the part
 * @param blank how many empty pages follow a part, by its number, so that all others keep theirs; 0
 *     is what comes before the first
 */
record Markup(
    Booklet booklet,
    Typeface face,
    Map<Integer, List<AttachedSheet>> sheets,
    Map<Integer, Unfit> unfit,
    Map<Integer, Integer> blank) {
  /** Nobody sees it. It comes with pasted text, and an accessible PDF must not have it. */
  private static final int ORDER_MARK = 0xfeff;

  private static final String STYLES =
      """
      @page { size: A4; margin: 22mm 18mm 20mm 18mm;
        @top-center { content: {marking}; font-family: Booklet; font-size: 9pt; font-weight: bold }
        @bottom-center { content: {number} counter(page) ' of ' counter(pages);
          font-family: Booklet; font-size: 9pt } }
      @page lying { size: A4 landscape }
      html, body { font-family: Booklet; font-size: 10.5pt; line-height: 1.4; margin: 0 }
      h1 { font-size: 22pt; margin: 30mm 0 8mm 0; line-height: 1.2 }
      h1.paper { font-size: 18pt; margin: 0 0 5mm 0 }
      h2.heading { margin-top: 8mm; page-break-after: avoid }
      h2 { font-size: 15pt; margin: 0 0 2mm 0; line-height: 1.2 }
      .question { font-size: 11pt; margin: 5mm 0 1mm 0; line-height: 1.4; page-break-after: avoid }
      p { margin: 0 0 2mm 0; white-space: pre-wrap; word-wrap: break-word }
      ul { margin: 0 0 2mm 0; padding: 0 0 0 5mm }
      li { white-space: pre-wrap; word-wrap: break-word }
      a { color: black; text-decoration: none }
      .part, .sheet, .contents { page-break-before: always }
      .lying { page: lying }
      .sheet p { font-size: 9pt; margin: 0 }
      .sheet h2 { font-size: 11pt; margin: 0 }
      .from { color: #444 }
      table { width: 100%; border-collapse: collapse; -fs-table-paginate: paginate }
      th, td { text-align: left; vertical-align: top; padding: 1.2mm 2mm 1.2mm 0;
        border-bottom: 0.5pt solid #999; word-wrap: break-word; white-space: pre-wrap }
      tr { page-break-inside: avoid }
      .entries { table-layout: fixed }
      .entries th, .entries td { font-size: 9pt; box-sizing: border-box }
      .number { text-align: right; width: 14mm; padding-right: 0 }
      .number a::after { content: target-counter(attr(href), page) }
      """;

  /** The text of one paper by itself, without a cover. */
  static String of(WrittenPaper paper, Typeface face) {
    StringBuilder out = new StringBuilder(1 << 14);
    head(out, paper.title(), paper.marking(), "Page");
    out.append("</head><body><h1 class=\"paper\">").append(plain(paper.title())).append("</h1>");
    if (!paper.says().stream().flatMap(Markup::texts).allMatch(face::writes)) {
      out.append("<p><strong>Some names or words here are in letters that cannot be printed.");
      out.append(" Read it on its page.</strong></p>");
    }
    passages(out, "p", "h2", paper.says());
    return out.append("</body></html>").toString();
  }

  private static void head(StringBuilder out, String title, String marking, String number) {
    out.append("<html lang=\"en-GB\"><head><title>").append(plain(title));
    out.append("</title><meta name=\"description\" content=\"").append(plain(title));
    out.append("\"/><style>");
    out.append(
        STYLES.replace("{marking}", quoted(marking)).replace("{number}", quoted(number + " ")));
    out.append("</style>");
  }

  /** The whole text. */
  String text() {
    StringBuilder out = new StringBuilder(1 << 16);
    head(out, booklet.title(), booklet.marking(), booklet.number());
    bookmarks(out);
    out.append("</head><body>");
    cover(out);
    contents(out);
    blank(out, 0);
    for (int i = 0; i < booklet.parts().size(); i++) {
      if (!unfit.containsKey(i)) {
        part(out, i, booklet.parts().get(i));
        blank(out, i + 1);
      }
    }
    return out.append("</body></html>").toString();
  }

  /** What leads to each part, and to each place in it that has a page number of its own. */
  private void bookmarks(StringBuilder out) {
    out.append("<bookmarks>");
    for (int i = 0; i < booklet.parts().size(); i++) {
      if (!unfit.containsKey(i)) {
        Part part = booklet.parts().get(i);
        out.append("<bookmark name=\"").append(plain(part.title()));
        out.append("\" href=\"#p").append(i).append("\">");
        for (int mark = 0; mark < marks(part); mark++) {
          out.append("<bookmark name=\"-\" href=\"#p").append(i).append('m').append(mark);
          out.append("\"/>");
        }
        out.append("</bookmark>");
      }
    }
    out.append("</bookmarks>");
  }

  static int marks(Part part) {
    return part.body() instanceof Body.Written its
        ? its.passages().stream().mapToInt(Passage::marks).sum()
        : 0;
  }

  private void cover(StringBuilder out) {
    out.append("<h1>").append(plain(booklet.title())).append("</h1>");
    passages(out, "c", "h2", booklet.cover());
  }

  private void contents(StringBuilder out) {
    out.append("<div class=\"contents\"><h2>Contents</h2><table><thead><tr><th>Part</th>");
    out.append("<th class=\"number\">Page</th></tr></thead><tbody>");
    String group = "";
    for (int i = 0; i < booklet.parts().size(); i++) {
      Part part = booklet.parts().get(i);
      if (!part.group().equals(group)) {
        group = part.group();
        out.append("<tr><td colspan=\"2\"><strong>").append(plain(group));
        out.append("</strong></td></tr>");
      }
      out.append("<tr><td>").append(plain(part.title()));
      if (!part.from().isEmpty()) {
        out.append("<br/><span class=\"from\">").append(plain(part.from())).append("</span>");
      }
      Optional<Unfit> why = Optional.ofNullable(unfit.get(i));
      why.ifPresent(
          its -> out.append("<br/>Not printed. ").append(its.words()).append(" Open the file."));
      out.append("</td><td class=\"number\">");
      if (why.isEmpty()) {
        out.append("<a title=\"").append(plain(part.title())).append("\" href=\"#p").append(i);
        out.append("\"></a>");
      }
      out.append("</td></tr>");
    }
    out.append("</tbody></table></div>");
  }

  private void part(StringBuilder out, int number, Part part) {
    if (sheets.containsKey(number)) {
      attached(out, number, part, sheets.getOrDefault(number, List.of()));
      return;
    }
    out.append("<div class=\"part\" id=\"p").append(number).append("\"><h2>");
    out.append(plain(part.title())).append("</h2>");
    if (!part.from().isEmpty()) {
      out.append("<p class=\"from\">").append(plain(part.from())).append("</p>");
    }
    if (part.body() instanceof Body.Written its) {
      if (!its.passages().stream().flatMap(Markup::texts).allMatch(face::writes)) {
        out.append("<p><strong>Some names or words here are in letters that cannot be printed.");
        out.append(" Read this part on its page.</strong></p>");
      }
      passages(out, "p" + number, "h3", its.passages());
    } else if (part.body() instanceof Body.Missing its) {
      out.append("<p>").append(plain(its.why())).append("</p>");
    }
    out.append("</div>");
  }

  private static void attached(
      StringBuilder out, int number, Part part, List<AttachedSheet> pages) {
    for (int page = 0; page < pages.size(); page++) {
      out.append("<div class=\"sheet").append(pages.get(page).lies() ? " lying\"" : "\"");
      if (page == 0) {
        out.append(" id=\"p").append(number).append("\"><h2>").append(plain(part.title()));
        out.append("</h2><p>").append(plain(part.from())).append("</p></div>");
      } else {
        out.append("><p>").append(plain(part.title())).append(", page ").append(page + 1);
        out.append(" of ").append(pages.size()).append("</p></div>");
      }
    }
  }

  private void blank(StringBuilder out, int after) {
    for (int i = 0; i < blank.getOrDefault(after, 0); i++) {
      out.append("<div class=\"sheet\"><p>This page is left empty, so that all others keep their");
      out.append(" number.</p></div>");
    }
  }

  /** A question is one level below the heading before it: a screen reader misses none between. */
  private static void passages(StringBuilder out, String id, String level, List<Passage> passages) {
    int mark = 0;
    String question = level;
    for (Passage passage : passages) {
      if (passage instanceof Passage.Words its) {
        out.append("<p id=\"").append(id).append('m').append(mark).append("\">");
        out.append(plain(its.text())).append("</p>");
      } else if (passage instanceof Passage.Answer its) {
        out.append('<').append(question).append(" class=\"question\" id=\"").append(id);
        out.append('m').append(mark).append("\">").append(plain(its.question()));
        out.append("</").append(question).append("><p>").append(plain(its.text())).append("</p>");
      } else if (passage instanceof Passage.Table its) {
        table(out, id, mark, its);
      } else if (passage instanceof Passage.Heading its) {
        out.append("<h2 class=\"heading\" id=\"").append(id).append('m').append(mark).append("\">");
        out.append(plain(its.text())).append("</h2>");
        question = "h3";
      } else if (passage instanceof Passage.Points its) {
        out.append("<ul id=\"").append(id).append('m').append(mark).append("\">");
        its.texts().forEach(text -> out.append("<li>").append(plain(text)).append("</li>"));
        out.append("</ul>");
      }
      mark += passage.marks();
    }
  }

  private static void table(StringBuilder out, String id, int first, Passage.Table table) {
    if (table.rows().isEmpty()) { // a table of nothing but headings is none for a screen reader
      out.append("<p>There are no entries.</p>");
      return;
    }
    out.append("<table class=\"entries\"><thead><tr>");
    List<Integer> widths = ColumnWidths.of(table);
    for (int i = 0; i < widths.size(); i++) {
      out.append("<th style=\"width: ").append(widths.get(i)).append("%\">");
      out.append(plain(table.heads().get(i))).append("</th>");
    }
    out.append("</tr></thead><tbody>");
    int mark = first;
    for (List<String> row : table.rows()) {
      out.append("<tr id=\"").append(id).append('m').append(mark++).append("\">");
      row.forEach(cell -> out.append("<td>").append(plain(cell)).append("</td>"));
      out.append("</tr>");
    }
    out.append("</tbody></table>");
  }

  private static Stream<String> texts(Passage passage) {
    if (passage instanceof Passage.Answer its) {
      return Stream.of(its.question(), its.text());
    }
    if (passage instanceof Passage.Table its) {
      List<String> all = new ArrayList<>(its.heads());
      its.rows().forEach(all::addAll);
      return all.stream();
    }
    if (passage instanceof Passage.Points its) {
      return its.texts().stream();
    }
    return passage instanceof Passage.Heading its
        ? Stream.of(its.text())
        : Stream.of(((Passage.Words) passage).text());
  }

  /** As text in the page: nothing in it is read as markup, and what XML does not take is gone. */
  static String plain(String text) {
    StringBuilder out = new StringBuilder(text.length() + 16);
    // an accent that stands as a sign of its own, as on Macs, would be drawn beside its letter
    Normalizer.normalize(text, Normalizer.Form.NFC)
        .codePoints()
        .filter(
            sign ->
                sign == '\n'
                    || sign == '\t'
                    || (sign >= ' ' && sign < 0xd800)
                    || (sign > 0xdfff && sign < 0xfffe)
                    || sign > 0xffff)
        .filter(sign -> sign != ORDER_MARK)
        .forEach(
            sign -> {
              switch (sign) {
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '&' -> out.append("&amp;");
                case '"' -> out.append("&quot;");
                default -> out.appendCodePoint(sign);
              }
            });
    return out.toString();
  }

  /** As a text in a sheet of styles, which stands in the page itself. */
  private static String quoted(String text) {
    StringBuilder out = new StringBuilder("'");
    text.codePoints()
        .forEach(
            sign -> {
              if (Character.isLetterOrDigit(sign) || sign == ' ' || sign == '-' || sign == ',') {
                out.appendCodePoint(sign);
              }
            });
    return out.append("'").toString();
  }
}
