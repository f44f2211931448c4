package org.candour.document.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.document.text.DocumentText.Feature;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.select.NodeVisitor;

/** Reads the HTML body of an email. Nothing that it links to is fetched. */
final class HtmlText implements NodeVisitor {

  private static final Pattern HIDING_STYLE =
      Pattern.compile(
          "(?i)display\\s*:\\s*none|visibility\\s*:\\s*hidden|mso-hide\\s*:\\s*all"
              + "|opacity\\s*:\\s*0\\s*(;|$)|mso-highlight\\s*:\\s*black");

  private static final Pattern CLASS_RULE = Pattern.compile("\\.([\\w-]{1,80})\\s*\\{([^{}]*)}");

  private final TextCollector text;

  private HtmlText(TextCollector text) {
    this.text = text;
  }

  static void read(String html, TextCollector text) {
    Document page = Jsoup.parse(html);
    for (Element sheet : page.select("style")) {
      // rules for particular screens follow the general ones
      Matcher rule = CLASS_RULE.matcher(sheet.data().split("@media", 2)[0]);
      while (rule.find()) {
        if (HIDING_STYLE.matcher(rule.group(2)).find()) {
          page.body().getElementsByClass(rule.group(1)).forEach(Element::empty);
        }
      }
    }
    page.select("script, style, template, [hidden]").forEach(Element::empty);
    page.getElementsByAttributeValueMatching("style", HIDING_STYLE).forEach(Element::empty);
    page.body().traverse(new HtmlText(text));
    text.endParagraph(false);
  }

  @Override
  public void head(Node node, int depth) {
    if (node instanceof TextNode words) {
      text.append(words.text());
    } else if (node instanceof Element element) {
      switch (element.normalName()) {
        case "br" -> text.append("\n");
        case "img" -> text.note(Feature.PICTURES);
        case "table" -> text.startTable();
        default -> endBlock(element);
      }
    }
  }

  @Override
  public void tail(Node node, int depth) {
    if (node instanceof Element element) {
      switch (element.normalName()) {
        case "td", "th" -> text.endCell();
        case "tr" -> text.endRow();
        case "table" -> text.endTable();
        default -> endBlock(element);
      }
    }
  }

  private void endBlock(Element element) {
    if (element.isBlock()) {
      text.endParagraph(false);
    }
  }
}
