package org.candour.document.write.pdf;

import java.text.Normalizer;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.document.ControlCharacters;
import org.candour.document.write.pdf.Booklet.Part;

/**
 * The HTML from which pages are laid out. Attached files get empty pages, on which they are drawn
 * afterwards.
 *
 * @param marking the protective marking, on every page
 */
record BookletHtmlBuilder(String title, String marking, OtherScripts scripts) {
  /** The start of a placeholder link to a part, whose pages are in another segment. */
  static final String PART_LINK = "part://";

  /** The start of the URL of an image that is embedded in the markup. */
  static final String EMBEDDED_PNG = "data:image/png;base64,";

  private static final String STYLES =
      """
      @page { size: A4; margin: 22mm 18mm 20mm 18mm;
        @top-center { content: {marking}; font-family: Booklet, Fallback; font-size: 9pt; font-weight: bold } }
      html, body { font-family: Booklet, Fallback; font-size: 10.5pt; line-height: 1.4; margin: 0 }
      h1 { font-size: 22pt; margin: 30mm 0 8mm 0; line-height: 1.2 }
      h1.paper { font-size: 18pt; margin: 0 0 5mm 0 }
      h1.subject { font-size: 12pt; margin: 6mm 0 4mm 0 }
      .letterhead { border-bottom: 1.5pt solid #0f385c; padding-bottom: 2mm; margin-bottom: 8mm }
      .sender { font-size: 14pt; font-weight: bold; color: #0f385c; margin: 2mm 0 1mm 0 }
      p.address { margin-bottom: 5mm }
      .single table { margin-bottom: 4mm }
      h2.heading { margin-top: 8mm; page-break-after: avoid }
      h2 { font-size: 15pt; margin: 0 0 2mm 0; line-height: 1.2 }
      .question { font-size: 11pt; margin: 5mm 0 1mm 0; line-height: 1.4; page-break-after: avoid }
      p { margin: 0 0 2mm 0; white-space: pre-wrap; word-wrap: break-word }
      ul { margin: 0 0 2mm 0; padding: 0 0 0 5mm }
      li { white-space: pre-wrap; word-wrap: break-word }
      .items { margin-bottom: 7pt }
      .items ul, .items ol { margin: 0; padding: 0 0 0 21pt }
      .items ol { list-style-type: none }
      .items ul { list-style-type: disc }
      .items span { display: inline-block; min-width: 21pt; margin-left: -21pt; white-space: pre }
      .entries + p, .entries + .entries { margin-top: 3mm }
      a { color: black; text-decoration: none }
      .picture { margin-bottom: 4mm; page-break-inside: avoid }
      .caption { page-break-after: avoid }
      .from { color: #444 }
      table { width: 100%; border-collapse: collapse; -fs-table-paginate: paginate }
      th, td { text-align: left; vertical-align: top; padding: 1.2mm 2mm 1.2mm 0;
        border-bottom: 0.5pt solid #999; word-wrap: break-word; white-space: pre-wrap }
      tr { page-break-inside: avoid }
      .entries { table-layout: fixed }
      .entries th, .entries td { font-size: 9pt; box-sizing: border-box }
      """;

  /** A complete HTML document with this body. */
  String document(String body) {
    return document(STYLES, body);
  }

  String document(String styles, String body) {
    return "<html lang=\"en-GB\"><head><title>"
        + escape(title)
        + "</title><meta name=\"description\" content=\""
        + escape(title)
        + "\"/><style>"
        + styles.replace("{marking}", cssString(marking))
        + "</style></head><body>"
        + scripts.replaceIn(body)
        + "</body></html>";
  }

  /** The heading of a paper that has no cover. */
  String opening(GeneratedPaper paper) {
    StringBuilder out = new StringBuilder();
    paper.letterhead().ifPresent(letterhead -> letterhead(out, letterhead));
    paper
        .addressBlock()
        .forEach(text -> out.append("<p class=\"address\">").append(escape(text)).append("</p>"));
    out.append(paper.isLetter() ? "<h1 class=\"subject\">" : "<h1 class=\"paper\">");
    out.append(escape(paper.title())).append("</h1>");
    if (!paper.styleOrPlain().subtitle().isEmpty()) {
      TextFlow.element(out, "p", "", paper.styleOrPlain().subtitle());
    }
    return out + warning(paper.passages(), "it");
  }

  private static void letterhead(StringBuilder out, Letterhead letterhead) {
    out.append("<div class=\"letterhead\">");
    letterhead.logo().ifPresent(logo -> out.append("<div>").append(image(logo)).append("</div>"));
    out.append("<p class=\"sender\">").append(escape(letterhead.organisation())).append("</p>");
    if (!letterhead.contact().isEmpty()) {
      out.append("<p class=\"from\">")
          .append(escape(String.join("\n", letterhead.contact())))
          .append("</p>");
    }
    out.append("</div>");
  }

  /** An embedded image with its size in millimetres. */
  static String image(String description, double width, double height, byte[] png) {
    return String.format(
        Locale.ROOT,
        "<img alt=\"%s\" style=\"width: %.1fmm; height: %.1fmm\" src=\"%s%s\"/>",
        escape(description),
        width,
        height,
        EMBEDDED_PNG,
        Base64.getEncoder().encodeToString(png));
  }

  /** The heading of a part. */
  static String opening(Part part) {
    String from = part.from().isEmpty() ? "" : "<p class=\"from\">" + escape(part.from()) + "</p>";
    return "<h2 class=\"part\">" + escape(part.title()) + "</h2>" + from;
  }

  String warning(List<Passage> passages, String subject) {
    return passages.stream().flatMap(PlainPassages::texts).allMatch(scripts::canPrint)
        ? ""
        : "<p><strong>Some names or words here are in letters that cannot be printed. Read "
            + subject
            + " on its page.</strong></p>";
  }

  /** The cover of a booklet, with this text. */
  String cover(Booklet.Cover cover, Optional<Letterhead> letterhead, List<Passage> passages) {
    GeneratedPaper titles =
        new GeneratedPaper(cover.title(), marking, List.of(), title, letterhead, List.of())
            .styled(new ReportStyle(cover.subtitle(), "", Optional.empty()));
    return ReportHtml.titleBlock(titles)
        + warning(passages, "this pack")
        + PassageHtml.of(ReportBlock.of(passages), Map.of(), false, 1);
  }

  /** How the pages of an attached file differ from it; empty if they do not. */
  static String remarks(Attachments.Prepared file) {
    String remarks = Remark.displayText(file.remarks(), file.notes());
    return remarks.isEmpty() ? "" : "<p class=\"remarks\">" + escape(remarks) + "</p>";
  }

  /** A captioned empty page for each page of an attached file. */
  static String attached(Part part, Attachments.Prepared file) {
    List<ImportedPage> pages = file.pages();
    StringBuilder out = new StringBuilder();
    for (int page = 0; page < pages.size(); page++) {
      out.append("<div class=\"sheet").append(pages.get(page).isLandscape() ? " lying\"" : "\"");
      out.append(" id=\"").append(TextFlow.id(page)).append('"');
      if (page == 0) {
        out.append("><h2>").append(escape(part.title()));
        out.append("</h2><p>").append(escape(part.from())).append("</p>");
        out.append(remarks(file)).append("</div>");
      } else {
        out.append("><p>").append(escape(part.title())).append(", page ").append(page + 1);
        out.append(" of ").append(pages.size()).append("</p></div>");
      }
    }
    return out.toString();
  }

  static String blankPages(int count) {
    String page = "<p>This page is left empty, so that all others keep their number.</p>";
    return ("<div class=\"sheet\">" + page + "</div>").repeat(count);
  }

  /**
   * Returns whether this is a byte order mark or a variation selector. They arrive with pasted text
   * and emoji, show nothing, and are not allowed in an accessible PDF.
   */
  static boolean isInvisible(int codePoint) {
    return codePoint == 0xfeff || (codePoint >= 0xfe00 && codePoint <= 0xfe0f);
  }

  /** Escapes text for HTML and XML and removes characters that XML does not allow. */
  static String escape(String text) {
    StringBuilder out = new StringBuilder(text.length() + 16);
    // a combining accent, as typed on a Mac, would be drawn beside its letter
    Normalizer.normalize(ControlCharacters.toWhitespace(text), Normalizer.Form.NFC)
        .codePoints()
        .filter(
            codePoint ->
                codePoint == '\n'
                    || codePoint == '\t'
                    || (codePoint >= ' ' && codePoint < 0xd800)
                    || (codePoint > 0xdfff && codePoint < 0xfffe)
                    || codePoint > 0xffff)
        .filter(codePoint -> !isInvisible(codePoint))
        .forEach(
            codePoint -> {
              switch (codePoint) {
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '&' -> out.append("&amp;");
                case '"' -> out.append("&quot;");
                default -> out.appendCodePoint(codePoint);
              }
            });
    return out.toString();
  }

  /** Quotes text as a string for the inline style sheet, without letters that the font lacks. */
  String cssString(String text) {
    return text.codePoints()
        .filter(letter -> !Character.isISOControl(letter) && !isInvisible(letter))
        .filter(letter -> Character.isBmpCodePoint(letter) && scripts.face().canRender(letter))
        .mapToObj(
            letter ->
                Character.isLetterOrDigit(letter)
                        || (letter > '~' && !Character.isWhitespace(letter))
                    ? Character.toString(letter)
                    : String.format(Locale.ROOT, "\\%06x", letter))
        .collect(Collectors.joining("", "'", "'"));
  }

  static String image(Logo logo) {
    return image("Logo", logo.widthInMillimetres(), logo.heightInMillimetres(), logo.png());
  }

  static String image(Passage.Picture picture) {
    return image(
        picture.drawing().description(),
        picture.widthInMillimetres(),
        picture.heightInMillimetres(),
        picture.drawing().toPng());
  }
}
