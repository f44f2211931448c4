package org.candour.application.common.paste;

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

  private static final PastedText TOO_LARGE =
      new PastedText(
          ReportText.EMPTY, List.of("That is too much to paste at once. Copy a smaller part."));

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
    String source =
        visible.children().stream().map(PastedText::markdown).collect(Collectors.joining("\n\n"));
    return new PastedText(ReportText.markdown(source), List.copyOf(remarks));
  }

  private static boolean isTooDeep(Document page) {
    return page.stream().anyMatch(element -> element.parents().size() > DEEPEST_ELEMENT);
  }

  private static String markdown(Element block) {
    return switch (block.normalName()) {
      case "h2" -> Markdown.subheading(block.text());
      case "table" -> block.wholeText();
      case "ul", "ol" ->
          block.children().stream().map(PastedText::item).collect(Collectors.joining("\n"));
      default -> Markdown.escape(block.wholeText());
    };
  }

  /** An item's paragraphs are its lines. A blank line ends a list or table within it. */
  private static String item(Element item) {
    String marker = item.attr(PastedLists.MARKER) + " ";
    StringBuilder lines = new StringBuilder(item.child(0).nameIs("p") ? "" : "\n");
    for (Element block : item.children()) {
      String text = markdown(block);
      lines.append(block.nameIs("p") ? text.replaceAll("\n+", "\n") + "\n" : text + "\n\n");
    }
    String indented = lines.toString().stripTrailing().indent(marker.length());
    return (marker + indented.substring(marker.length())).replaceAll("(?m) +$", "").stripTrailing();
  }
}
