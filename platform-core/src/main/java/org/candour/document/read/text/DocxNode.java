package org.candour.document.read.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.poi.util.RecordFormatException;
import org.jspecify.annotations.Nullable;

/**
 * An element of a Word part, by local name. Bodies and tables are streamed, so only a paragraph or
 * a row is in memory at a time. POI's object model needs some twenty times the size of the XML.
 */
final class DocxNode {
  static final DocxNode NONE = new DocxNode("", Map.of(), -1);

  private static final Set<String> STREAMED =
      Set.of("document", "body", "tbl", "sdt", "sdtContent", "footnotes", "endnotes");
  private static final Set<String> OFF = Set.of("0", "false", "off", "f");
  private static final Pattern MEASURE =
      Pattern.compile("(-?\\d{0,12}\\.?\\d{1,20})(pt|in|cm|mm|pc|pi|px|%|)");
  private static final Map<String, Double> POINTS =
      Map.of("pt", 1.0, "in", 72.0, "cm", 28.35, "mm", 2.835, "pc", 12.0, "pi", 12.0, "px", 0.75);
  private static final int ELEMENT_BYTES = 120;
  private static final int MAX_BYTES = 48 << 20;

  final String name;

  /** Its place in the part, which is the same each time that the part is read. */
  final int serial;

  private final Map<String, String> attributes;
  private final List<DocxNode> children = new ArrayList<>(0);
  private String text = "";
  private @Nullable Parser unread;

  private DocxNode(String name, Map<String, String> attributes, int serial) {
    this.name = name;
    this.attributes = attributes;
    this.serial = serial;
  }

  /** Reads the element at which the reader stands, or the next one. */
  static DocxNode read(XMLStreamReader xml) throws XMLStreamException {
    while (!xml.isStartElement()) {
      xml.next();
    }
    return new Parser(xml).open();
  }

  /** Visits the children. It is the only way into a streamed element, where it works once. */
  void each(Consumer<DocxNode> visitor) {
    Parser parser = unread;
    unread = null;
    children.forEach(visitor);
    try {
      while (parser != null && parser.xml.next() != XMLStreamReader.END_ELEMENT) {
        if (parser.xml.isStartElement()) {
          DocxNode child = parser.open();
          child.chosen().forEach(visitor);
          child.each(skipped -> {});
        }
      }
    } catch (XMLStreamException e) {
      throw new IllegalArgumentException("A part is not well-formed XML", e);
    }
  }

  /** Where alternatives are stored for different versions of Word, returns one of them. */
  private List<DocxNode> chosen() {
    if (!name.equals("AlternateContent")) {
      return List.of(this);
    }
    boolean known = child("Choice").get("Requires").matches("wp[sgci]|wp14|w14|v");
    return child(known || !has("Fallback") ? "Choice" : "Fallback").children;
  }

  List<DocxNode> children() {
    return children;
  }

  Stream<DocxNode> children(String named) {
    return children.stream().filter(child -> child.name.equals(named));
  }

  DocxNode child(String named) {
    for (int i = children.size() - 1; i >= 0; i--) {
      if (children.get(i).name.equals(named)) {
        return children.get(i);
      }
    }
    return NONE;
  }

  /** Returns the outermost elements with these names, outside text boxes and deleted text. */
  List<DocxNode> find(String... names) {
    List<DocxNode> found = new ArrayList<>();
    for (DocxNode child : children) {
      if (Arrays.asList(names).contains(child.name)) {
        found.add(child);
      } else if (!child.name.equals("txbxContent")
          && !DocxVocabulary.DELETED.contains(child.name)) {
        found.addAll(child.find(names));
      }
    }
    return found;
  }

  DocxNode first(String... names) {
    return find(names).stream().findFirst().orElse(NONE);
  }

  boolean exists() {
    return serial >= 0;
  }

  boolean has(String named) {
    return child(named).exists();
  }

  String get(String attribute) {
    return attributes.getOrDefault(attribute, "");
  }

  String value() {
    return get("val");
  }

  String text() {
    return text;
  }

  boolean isOn() {
    return exists() && !isOff("val");
  }

  boolean isOn(String attribute) {
    return !get(attribute).isEmpty() && !isOff(attribute);
  }

  boolean isOff(String attribute) {
    return OFF.contains(get(attribute));
  }

  int number(int otherwise) {
    return (int) measure(value(), 1, otherwise);
  }

  /** Returns, in points, an attribute that is in twentieths of a point; zero if there is none. */
  double points(String attribute) {
    return measure(get(attribute), 20, 0);
  }

  /** Converts a length to points. A bare number is in units of which a point has so many. */
  static double measure(String length, double units, double otherwise) {
    Matcher parts = MEASURE.matcher(length.strip());
    return parts.matches()
        ? Double.parseDouble(parts.group(1)) * POINTS.getOrDefault(parts.group(2), 1 / units)
        : otherwise;
  }

  private static final class Parser {
    final XMLStreamReader xml;
    private int count;
    private long bytes;

    Parser(XMLStreamReader xml) {
      this.xml = xml;
    }

    DocxNode open() throws XMLStreamException {
      bytes = 0;
      if (!STREAMED.contains(xml.getLocalName())) {
        return whole();
      }
      DocxNode node = start();
      node.unread = this;
      return node;
    }

    private DocxNode start() {
      Map<String, String> attributes = new HashMap<>();
      for (int i = 0; i < xml.getAttributeCount(); i++) {
        attributes.put(xml.getAttributeLocalName(i), xml.getAttributeValue(i));
        hold(ELEMENT_BYTES / 2 + xml.getAttributeValue(i).length());
      }
      hold(ELEMENT_BYTES);
      return new DocxNode(xml.getLocalName(), Map.copyOf(attributes), count++);
    }

    private DocxNode whole() throws XMLStreamException {
      DocxNode node = start();
      StringBuilder text = new StringBuilder();
      while (xml.next() != XMLStreamReader.END_ELEMENT) {
        if (xml.isStartElement()) {
          node.children.addAll(whole().chosen());
        } else if (xml.isCharacters() || xml.getEventType() == XMLStreamReader.CDATA) {
          hold(4L * xml.getTextLength());
          text.append(xml.getText());
        }
      }
      node.text = text.isEmpty() ? "" : text.toString();
      return node;
    }

    private void hold(long more) {
      bytes += more;
      if (bytes > MAX_BYTES) {
        throw new RecordFormatException("An element is too large to hold");
      }
    }
  }
}
