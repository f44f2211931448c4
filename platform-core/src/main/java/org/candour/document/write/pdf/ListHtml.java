package org.candour.document.write.pdf;

import java.util.List;

/** An author's list as HTML, for pages and PDF. Its numbers are text, so they stay as typed. */
public final class ListHtml {
  /** Deeper items are not indented further, which would leave no room for their words. */
  static final int MAX_DEPTH = 8;

  private ListHtml() {}

  public static String of(Passage.Items list) {
    StringBuilder out = new StringBuilder();
    append(out, list.items(), 0);
    return out.toString();
  }

  private static void append(StringBuilder out, List<Passage.Items.Item> items, int depth) {
    for (int i = 0; i < items.size(); i++) {
      Passage.Items.Item item = items.get(i);
      String element = item.isNumbered() ? "ol" : "ul";
      if (i == 0 || items.get(i - 1).isNumbered() != item.isNumbered()) {
        out.append('<').append(element).append(" role=\"list\">");
      }
      out.append("<li>");
      if (item.isNumbered()) {
        TextFlow.element(out, "span", "", item.number() + " ");
      }
      out.append(BookletHtmlBuilder.escape(item.text()));
      if (depth < MAX_DEPTH) {
        append(
            out,
            depth + 1 < MAX_DEPTH
                ? item.children()
                : new Passage.Items(item.children()).flattened(),
            depth + 1);
      }
      out.append("</li>");
      if (i + 1 == items.size() || items.get(i + 1).isNumbered() != item.isNumbered()) {
        out.append("</").append(element).append('>');
      }
    }
  }
}
