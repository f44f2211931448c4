package org.candour.document.read.text;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.candour.document.read.visible.Appearance.Position;

/** Resolves the styles of an OpenDocument text or presentation. */
final class OdfStyles {
  private static final int MAX_INHERITANCE = 20;
  private static final double LEAST_OPACITY = 10;
  private static final double LEAST_LINE_POINTS = 4;
  private static final Pattern HARMLESS_TO_TEXT =
      Pattern.compile(
          ".*-(asian|complex)|language|country|script(-type)?|rfc-language-tag|hyphenat.*|.*rsid"
              + "|font-(weight|style|style-name|variant|relief|pitch|charset|family-generic)|letter-kerning"
              + "|text-(underline.*|overline.*|line-through-(type|width|color|mode|text)|transform|outline|shadow|emphasize|blinking|rotation.*)"
              + "|border.*|padding.*|shadow|char-shading-value|theme-color|color-lum.*");

  /** Of paragraphs and cells. Backgrounds and line heights are read, and the rest is layout. */
  private static final Pattern KNOWN_OF_BLOCKS =
      Pattern.compile(
          "background-(color|transparency)|line-.*|margin.*|padding.*|border.*|join-border|shadow"
              + "|text-(align.*|indent|autospace)|auto-text-indent|justify-single-word|vertical-align|writing-mode.*"
              + "|keep-.*|break-.*|orphans|widows|hyphenat.*|page-number|number-lines|contextual-spacing|word-spacing.*"
              + "|tab-stop-distance|punctuation-wrap|register-true|snap-to-layout-grid|font-independent-line-spacing"
              + "|wrap-option|cell-protect|glyph-orientation-vertical|enable-numbering");

  private record Key(String family, String name) {}

  private record Style(OdfAttributes own, Map<String, OdfAttributes> properties) {}

  private final Map<Key, Style> styles = new HashMap<>();
  private final Map<String, String> fonts = new HashMap<>();

  void addFont(OdfAttributes face) {
    fonts.put(face.get("name"), face.get("font-family"));
  }

  /** Reads a style, default style or page layout. */
  void read(XMLStreamReader xml, PageSetup page) throws XMLStreamException {
    Style style = new Style(OdfAttributes.of(xml), new HashMap<>());
    while (xml.nextTag() == XMLStreamReader.START_ELEMENT) {
      style.properties().put(xml.getLocalName().replace("-properties", ""), OdfAttributes.of(xml));
      while (xml.next() != XMLStreamReader.END_ELEMENT) {
        if (xml.isStartElement()) {
          page.hasColumns |= OdfAttributes.of(xml).count("column-count") > 1;
          Xml.skip(xml);
        }
      }
    }
    styles.put(new Key(style.own().get("family"), style.own().get("name")), style);
  }

  private List<Style> lineage(String family, String name) {
    List<Style> lineage = new ArrayList<>();
    for (Style style = styles.get(new Key(family, name));
        style != null && lineage.size() < MAX_INHERITANCE; ) {
      lineage.add(0, style);
      style =
          style.own().has("parent-style-name")
              ? styles.get(new Key(family, style.own().get("parent-style-name")))
              : null;
    }
    return lineage;
  }

  /** Returns a style's properties of one kind, with those that it inherits. */
  OdfAttributes properties(String family, String name, String kind) {
    Map<String, String> values = new HashMap<>();
    for (Style style : lineage(family, name)) {
      values.putAll(style.properties().getOrDefault(kind, OdfAttributes.EMPTY).values());
    }
    return new OdfAttributes(values);
  }

  OdfAttributes properties(String family, String name) {
    return properties(family, name, family);
  }

  ParagraphLayout layout(String name) {
    OdfAttributes own = properties("paragraph", name);
    ParagraphLayout layout = new ParagraphLayout();
    layout.indent = own.measure("margin-left", 0);
    layout.firstLine = own.measure("text-indent", 0);
    layout.before = own.measure("margin-top", 0);
    layout.after = own.measure("margin-bottom", 0);
    return layout;
  }

  int background(String family, String name) {
    return TextFormat.over(
        properties(family, name).background(), properties(family, name, "graphic").background());
  }

  /** Returns the format of text in this style, inside an element with the given format. */
  TextFormat format(String family, String name, TextFormat outer) {
    TextFormat format = outer.copy();
    for (Style style : lineage(family, name)) {
      OdfAttributes text = style.properties().getOrDefault("text", OdfAttributes.EMPTY);
      text.values().keySet().forEach(property -> apply(property, text, format));
      if (text.is("use-window-font-color", "true")) {
        format.ink = TextFormat.NONE;
      } else if (text.has("color") && text.measure("opacity", 100) < LEAST_OPACITY) {
        format.widthPercent = 0; // drawn, but illegible
      }
    }
    if (family.equals("paragraph") || family.equals("table-cell")) {
      OdfAttributes block = properties(family, name);
      format.unknown |=
          block.measure("line-height", LEAST_LINE_POINTS) < LEAST_LINE_POINTS
              || !block.values().keySet().stream().allMatch(KNOWN_OF_BLOCKS.asMatchPredicate());
    }
    return format;
  }

  private void apply(String property, OdfAttributes text, TextFormat format) {
    String value = text.get(property);
    switch (property) {
      case "display" -> format.hidden = !value.equals("true");
      case "color" -> format.ink = text.colour(property);
      case "use-window-font-color", "opacity" -> {}
      case "background-color" -> format.shading = text.colour(property);
      case "font-size" ->
          format.points =
              text.measure(property, format.points)
                  * (value.endsWith("%") ? format.points / 100 : 1);
      case "text-scale" -> format.widthPercent = text.measure(property, 100);
      case "text-line-through-style" -> format.struck = !value.equals("none");
      case "text-position" -> format.position = position(value, text.measure(property, 0));
      case "font-name", "font-family" ->
          format.font = fonts.getOrDefault(value, value).replace("'", "").split(",", 2)[0];
      case "letter-spacing" -> format.unknown |= text.measure(property, 0) <= TextFormat.CRAMPED;
      default -> format.unknown |= !HARMLESS_TO_TEXT.matcher(property).matches();
    }
  }

  private static Position position(String value, double percent) {
    double least = value.endsWith(" 100%") ? 20 : 1;
    if (value.startsWith("super") || percent >= least) {
      return Position.SUPERSCRIPT;
    }
    return value.startsWith("sub") || percent <= -least ? Position.SUBSCRIPT : Position.BASELINE;
  }
}
