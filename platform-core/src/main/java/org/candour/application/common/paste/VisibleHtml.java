package org.candour.application.common.paste;

import java.util.List;
import java.util.Set;
import org.candour.document.read.visible.Appearance;
import org.candour.document.read.visible.HtmlStyles;
import org.candour.document.read.visible.VisibleText;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;

/** Copies what a person can see of an element, as paragraphs, headings, lists and tables. */
final class VisibleHtml {
  static final String PICTURES = "Pictures, charts and shapes are left out.";
  static final String OBJECTS =
      "Something that is not text, such as an equation, a form field or a script, is left out.";
  static final String COMMENTS = "Comments are left out.";
  static final String LINKS = "Links keep their words, but not their addresses.";
  static final String FORMATTING =
      "Bold, italics, underlining and colours are not kept. If they meant something, say it in words.";

  private final HtmlStyles styles;
  private final Set<String> remarks;
  private final PastedLists lists;
  private Element target;
  private VisibleText line = new VisibleText();
  private boolean heading;
  private boolean preformatted;
  private String label = "";

  VisibleHtml(HtmlStyles styles, Set<String> remarks, Element target) {
    this.styles = styles;
    this.remarks = remarks;
    this.target = target;
    this.lists = new PastedLists(styles);
  }

  void copy(Element root) {
    children(root);
    endBlock();
  }

  private void children(Element parent) {
    Appearance look = styles.of(parent);
    boolean outer = preformatted;
    preformatted |= parent.nameIs("pre") || styles.value(parent, "white-space").startsWith("pre");
    for (Node node : parent.childNodes()) {
      if (node instanceof TextNode text) {
        line.append(
            text.getWholeText().replaceAll(preformatted ? "[\\h\\r]+" : "[\\h\\s]+", " "), look);
      } else if (node instanceof Element element) {
        element(element);
      }
    }
    preformatted = outer;
    if (look.isLegible() && !heading && isFormatted(parent, look)) {
      remarks.add(FORMATTING);
    }
  }

  private boolean isFormatted(Element element, Appearance look) {
    return look.paper() != Appearance.WHITE
        || (look.ink() != Appearance.BLACK && !element.ownText().isBlank())
        || List.of("b", "strong", "i", "em", "u", "mark").contains(element.normalName())
        || styles.value(element, "font-weight").matches("bold|[6-9]00")
        || styles.value(element, "font-style").equals("italic");
  }

  private void element(Element element) {
    if (styles.value(element, "mso-element").startsWith("comment")
        || element.hasClass("msocomanchor")) {
      remarks.add(COMMENTS);
    } else if (!lists.isMarker(element)) {
      switch (element.normalName()) {
        case "style", "meta", "link", "title", "xml" -> {}
        case "img", "svg", "canvas", "v:shape" -> remarks.add(PICTURES);
        case "script",
            "noscript",
            "template",
            "iframe",
            "object",
            "embed",
            "video",
            "audio",
            "math",
            "m:omath",
            "input",
            "select",
            "textarea" ->
            remarks.add(OBJECTS);
        case "br" -> line.append("\n", styles.of(element));
        case "table" -> {
          endBlock();
          new PastedTable(styles, remarks).copy(element, target);
        }
        case "a" -> link(element);
        case "ins", "del" -> children(element);
        default -> {
          if (element.isBlock()) {
            block(element);
          } else {
            children(element);
          }
        }
      }
    }
  }

  private void link(Element link) {
    String address = link.attr("href");
    if (!address.isEmpty() && !address.startsWith("#") && !address.equals(link.text())) {
      remarks.add(LINKS);
    }
    children(link);
  }

  private void block(Element element) {
    endBlock();
    boolean outerHeading = heading;
    Element outer = target;
    heading |=
        element.normalName().matches("h[1-6]")
            || element.hasClass("MsoTitle")
            || element.attr("role").equals("heading");
    String marker = lists.marker(element);
    if (!marker.isEmpty()) {
      boolean inLine = heading || target.nameIs("td");
      target = inLine ? target : lists.place(element, marker, target);
      label = inLine || !PastedLists.isMarkdown(marker) ? marker + " " : "";
    }
    children(element);
    endBlock();
    if (!marker.isEmpty()) {
      label = "";
    }
    if (!target.equals(outer)) {
      PastedLists.removeIfEmpty(target);
    }
    heading = outerHeading;
    target = outer;
  }

  private void endBlock() {
    String text = line.text().replaceAll(" +", " ").strip();
    remarks.addAll(line.remarks());
    line = new VisibleText();
    if (text.isEmpty()) {
      return;
    }
    target.appendElement(heading && !target.nameIs("li") ? "h2" : "p").text(label + text);
    label = "";
  }
}
