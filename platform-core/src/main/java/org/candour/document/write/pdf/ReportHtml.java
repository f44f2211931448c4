package org.candour.document.write.pdf;

import java.util.Map;

/** The HTML from which a paper is laid out: its cover or title block, and then its passages. */
final class ReportHtml {
  private final StringBuilder out = new StringBuilder();

  private ReportHtml() {}

  /** Returns the document, given the page of each block as far as that is known. */
  static String of(GeneratedPaper paper, BookletHtmlBuilder markup, Map<String, Integer> pages) {
    ReportStyle style = paper.styleOrPlain();
    ReportHtml html = new ReportHtml();
    style.cover().ifPresent(cover -> html.cover(paper, style, cover));
    html.out.append("<div class=\"").append(bodyClass(paper, style)).append("\">");
    if (style.cover().isEmpty()) {
      html.out.append(titleBlock(paper));
    }
    html.out.append(markup.warning(paper.passages(), "it"));
    html.out.append(PassageHtml.of(ReportBlock.of(paper.passages()), pages, style.hasMargin(), 1));
    PaperStyles styles = new PaperStyles(style.header(), paper.firstHeader(), style.footer(), true);
    return markup.document(styles.css(markup), html.out + "</div>");
  }

  private static String bodyClass(GeneratedPaper paper, ReportStyle style) {
    if (style.cover().isPresent()) {
      return "covered";
    }
    if (style.hasRedBars()) {
      return "briefing";
    }
    return paper.isLetter() ? "letter" : "paper";
  }

  /** Returns the sender and contact line, a letter's address, the title and the subtitle. */
  static String titleBlock(GeneratedPaper paper) {
    ReportHtml html = new ReportHtml();
    paper.sender().ifPresent(html::letterhead);
    paper.addressBlock().forEach(text -> html.text("p", " class=\"address\"", text));
    html.out.append("<div class=\"masthead\">");
    html.text("h1", "", paper.title());
    html.text("p", " class=\"subtitle\"", paper.styleOrPlain().subtitle());
    return html.out + "</div>";
  }

  private void letterhead(Letterhead letterhead) {
    out.append("<div class=\"letterhead\">");
    logo(letterhead);
    text("p", " class=\"sender\"", letterhead.organisation());
    text("p", " class=\"note\"", letterhead.contactLine());
    out.append("</div>");
  }

  private void cover(GeneratedPaper paper, ReportStyle style, ReportStyle.Cover cover) {
    CoverSizes sizes = CoverSizes.of(paper, style, cover);
    out.append("<div class=\"cover\"><div class=\"top\"><div class=\"marking\">");
    text("p", "", paper.pageMarking());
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

  private void owner(Letterhead letterhead) {
    logo(letterhead);
    text("p", " class=\"name\"", letterhead.organisation());
  }

  private void logo(Letterhead letterhead) {
    letterhead
        .logo()
        .map(BookletHtmlBuilder::image)
        .ifPresent(logo -> out.append("<div class=\"logo\">").append(logo).append("</div>"));
  }

  /** Writes an element unless it would be empty. */
  private void text(String name, String attributes, String text) {
    if (!text.isBlank()) {
      TextFlow.element(out, name, attributes, text);
    }
  }
}
