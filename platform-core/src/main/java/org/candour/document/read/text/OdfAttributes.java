package org.candour.document.read.text;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamReader;

/** The attributes of an OpenDocument element, or the properties of a style, by local name. */
record OdfAttributes(Map<String, String> values) {
  static final OdfAttributes EMPTY = new OdfAttributes(Map.of());
  private static final Pattern MEASURE = Pattern.compile("(-?\\d*\\.?\\d+)([a-z]*)");
  private static final Map<String, Double> POINTS =
      Map.of("in", 72.0, "cm", 72 / 2.54, "mm", 72 / 25.4, "pc", 12.0, "px", 0.75);

  static OdfAttributes of(XMLStreamReader xml) {
    Map<String, String> values = new HashMap<>();
    for (int i = 0; i < xml.getAttributeCount(); i++) {
      values.put(xml.getAttributeLocalName(i), xml.getAttributeValue(i));
    }
    return new OdfAttributes(values);
  }

  String get(String name) {
    return values.getOrDefault(name, "");
  }

  boolean has(String name) {
    return values.containsKey(name);
  }

  boolean is(String name, String value) {
    return get(name).equals(value);
  }

  /** Returns a number or percentage, or a length in points. */
  double measure(String name, double otherwise) {
    Matcher found = MEASURE.matcher(get(name));
    return found.lookingAt()
        ? Double.parseDouble(found.group(1)) * POINTS.getOrDefault(found.group(2), 1.0)
        : otherwise;
  }

  int count(String name) {
    return (int) measure(name, 1);
  }

  int colour(String name) {
    return get(name).matches("#\\p{XDigit}{6}")
        ? Integer.parseInt(get(name).substring(1), 16)
        : TextFormat.NONE;
  }

  int background() {
    return switch (get("fill")) {
      case "" -> colour("background-color");
      case "none" -> TextFormat.NONE;
      case "solid" ->
          measure("opacity", 100) == 0
              ? TextFormat.NONE
              : TextFormat.over(colour("fill-color"), colour("background-color"));
      default -> TextFormat.VARIED;
    };
  }
}
