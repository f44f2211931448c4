package org.candour.application.common.paste;

import com.vladsch.flexmark.html2md.converter.FlexmarkHtmlConverter;
import com.vladsch.flexmark.util.data.MutableDataSet;
import com.vladsch.flexmark.util.format.TableFormatOptions;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.sections.Markdown;
import org.candour.application.common.sections.ReportText;
import org.candour.document.read.visible.HtmlStyles;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/**
 * What a person could see of the HTML that they copied.
 *
 * @param remarks what was left out or rearranged, as sentences for the author
 */
public record PastedText(ReportText text, List<String> remarks) {
  private static final int MOST_TAGS = 100_000;
  private static final int DEEPEST_ELEMENT = 100;

  /** The converter slows sharply as its output grows. */
  private static final int MOST_LINES = 2_000;

  private static final PastedText TOO_LARGE =
      new PastedText(
          ReportText.EMPTY, List.of("That is too much to paste at once. Copy a smaller part."));

  private static final FlexmarkHtmlConverter CONVERTER =
      FlexmarkHtmlConverter.builder(
              new MutableDataSet()
                  .set(FlexmarkHtmlConverter.SETEXT_HEADINGS, false)
                  .set(FlexmarkHtmlConverter.UNORDERED_LIST_DELIMITER, '-')
                  .set(FlexmarkHtmlConverter.LISTS_END_ON_DOUBLE_BLANK, true)
                  .set(FlexmarkHtmlConverter.MAX_BLANK_LINES, 1)
                  .set(FlexmarkHtmlConverter.TYPOGRAPHIC_QUOTES, false)
                  .set(FlexmarkHtmlConverter.TYPOGRAPHIC_SMARTS, false)
                  .set(FlexmarkHtmlConverter.SKIP_ATTRIBUTES, true)
                  .set(FlexmarkHtmlConverter.SKIP_CHAR_ESCAPE, true)
                  .set(TableFormatOptions.FORMAT_TABLE_ADJUST_COLUMN_WIDTH, false))
          .build();

  public static PastedText of(String html) {
    if (html.chars().filter(c -> c == '<').count() > MOST_TAGS) {
      return TOO_LARGE;
    }
    Document page = Jsoup.parse(html);
    Optional<HtmlStyles> styles = HtmlStyles.in(page);
    if (styles.isEmpty() || PastedTable.areTooLarge(page) || isTooDeep(page)) {
      return TOO_LARGE;
    }
    Set<String> remarks = new LinkedHashSet<>();
    Element visible = Document.createShell("").body();
    new VisibleHtml(styles.get(), remarks, visible).copy(page.body());
    if (visible.select("p, h2, tr").stream()
            .mapToLong(block -> Math.max(1, block.wholeText().lines().count()))
            .sum()
        > MOST_LINES) {
      return TOO_LARGE;
    }
    return new PastedText(ReportText.markdown(markdown(visible)), List.copyOf(remarks));
  }

  private static boolean isTooDeep(Document page) {
    return page.stream().anyMatch(element -> element.parents().size() > DEEPEST_ELEMENT);
  }

  /** The converter's own escapes would mark every asterisk, and miss a line that starts "- 5". */
  private static String markdown(Element visible) {
    visible.select("p").forEach(words -> words.text(Markdown.escape(words.wholeText())));
    visible.select("h2, th, td").forEach(words -> words.text(Markdown.cell(words.wholeText())));
    // An item's paragraphs are its lines.
    visible.select("li > p").forEach(PastedText::unwrapLines);
    return CONVERTER
        .convert(visible)
        .strip()
        .lines()
        .map(PastedText::unpadded)
        .collect(Collectors.joining("\n"));
  }

  private static void unwrapLines(Element paragraph) {
    List<String> lines = paragraph.wholeText().lines().filter(line -> !line.isBlank()).toList();
    paragraph.empty();
    lines.forEach(line -> paragraph.appendText(line).appendElement("br"));
    paragraph.unwrap();
  }

  /** The converter rules each column as wide as its longest cell, which would fill the editor. */
  private static String unpadded(String line) {
    return line.matches(" *\\|[-|]+")
        ? line.replaceAll("-+", " --- ")
        : line.replace("|   ", "|  ").stripTrailing();
  }
}
