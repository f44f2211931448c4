package org.candour.application.common.paste;

import com.openhtmltopdf.css.constants.IdentValue;
import com.openhtmltopdf.layout.CounterFunction;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.document.read.visible.HtmlStyles;
import org.candour.document.read.visible.SymbolFonts;
import org.jsoup.nodes.Element;

/** Makes lists of Word's list paragraphs, and keeps each item's number. */
final class PastedLists {
  /** The attribute of a copied item that holds its number or bullet, as Markdown. */
  static final String MARKER = "data-marker";

  private static final String BULLET = "•";
  private static final String LEVEL = "data-aria-level";
  private static final int DEEPEST = 5;
  private static final Pattern WORD_LEVEL = Pattern.compile("\\blevel(\\d)");

  private static final Map<String, IdentValue> NUMBERING =
      Map.of(
          "I",
          IdentValue.UPPER_ROMAN,
          "i",
          IdentValue.LOWER_ROMAN,
          "A",
          IdentValue.UPPER_ALPHA,
          "a",
          IdentValue.LOWER_ALPHA);

  private final HtmlStyles styles;
  private final Map<Element, Integer> nextNumbers = new HashMap<>();

  PastedLists(HtmlStyles styles) {
    this.styles = styles;
  }

  /** Word writes out each item's number or bullet. */
  boolean isMarker(Element element) {
    return styles.value(element, "mso-list").equals("ignore");
  }

  /** Returns the number or bullet of the next block; empty if it has none. */
  String marker(Element block) {
    if (!block.nameIs("li")) {
      return block.children().stream()
          .filter(child -> !child.isBlock())
          .flatMap(Element::stream)
          .filter(this::isMarker)
          .findFirst()
          .map(this::wordMarker)
          .orElse("");
    }
    Element list = block.parent();
    if (list == null || !list.nameIs("ol")) {
      return BULLET;
    }
    int number =
        number(block.attr("value"), nextNumbers.getOrDefault(list, number(list.attr("start"), 1)));
    nextNumbers.put(list, number + 1);
    return CounterFunction.createCounterText(
            NUMBERING.getOrDefault(list.attr("type"), IdentValue.DECIMAL), number)
        + ".";
  }

  /** A tick or a box says more than a bullet. */
  private String wordMarker(Element span) {
    String drawn = SymbolFonts.convert(span.text().strip(), styles.of(span).font());
    return drawn.equals(SymbolFonts.GAP) || drawn.matches("o|[^\\p{L}\\p{N}✓✗☐☑☒]?")
        ? BULLET
        : drawn;
  }

  /** Markdown has no marker such as "a." or "2.1", so that item is a line that starts with it. */
  static boolean isMarkdown(String marker) {
    return marker.matches(BULLET + "|\\d{1,9}[.)]");
  }

  /** Returns the element, at the end of the copy, that takes an item's words. */
  Element place(Element item, String marker, Element copy) {
    int level = Math.min(level(item), DEEPEST);
    Element parent = copy;
    Element list = parent.lastElementChild();
    while (list != null && number(list.attr(LEVEL), level) < level) {
      parent = (Element) list.childNode(list.childNodeSize() - 1);
      list = parent.lastElementChild();
    }
    if (!isMarkdown(marker)) {
      return parent;
    }
    String tag = marker.equals(BULLET) ? "ul" : "ol";
    String start = marker.substring(0, marker.length() - 1);
    if (list == null
        || !list.nameIs(tag)
        || (tag.equals("ol")
            && Integer.parseInt(list.attr("start")) + list.childNodeSize()
                != Integer.parseInt(start))) {
      list = parent.appendElement(tag).attr("start", start);
    }
    return list.attr(LEVEL, Integer.toString(level))
        .appendElement("li")
        .attr(MARKER, tag.equals("ul") ? "-" : start + ".");
  }

  /** Removes an item with nothing to see, and a list that this empties. */
  static void removeIfEmpty(Element item) {
    Element list = item.parent();
    if (list != null && item.childNodeSize() == 0) {
      (list.childNodeSize() == 1 ? list : item).remove();
    }
  }

  private int level(Element item) {
    Matcher word = WORD_LEVEL.matcher(styles.value(item, "mso-list"));
    long depth =
        item.parents().stream().filter(above -> above.nameIs("ol") || above.nameIs("ul")).count();
    return number(word.find() ? word.group(1) : item.attr(LEVEL), (int) depth);
  }

  private static int number(String attribute, int otherwise) {
    return attribute.matches("[1-9]\\d{0,3}") ? Integer.parseInt(attribute) : otherwise;
  }
}
