package org.candour.document.read.table;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.document.read.office.ZipContainer;
import org.jspecify.annotations.Nullable;
import org.xml.sax.Attributes;
import org.xml.sax.helpers.DefaultHandler;

/** An element of a workbook's XML, known by its local name. A missing element is an empty one. */
final class XmlElement {
  static final String TEXT = "#text";
  static final XmlElement MISSING = new XmlElement("", null);
  private static final int MAX_HELD = 600_000;
  private static final int MAX_DEPTH = 100;

  private final String name;
  private final @Nullable XmlElement parent;

  /** Each name, then its value. */
  private final String[] attributes;

  private final List<XmlElement> content = new ArrayList<>(0);
  private String characters = "";

  private XmlElement(String name, @Nullable XmlElement parent, String... attributes) {
    this.name = name;
    this.parent = parent;
    this.attributes = attributes;
  }

  static XmlElement read(ZipContainer zip, String part) throws IOException {
    return read(zip, part, element -> false);
  }

  /**
   * Offers each element as it ends. Those that are consumed are not kept, so a part can be large.
   */
  static XmlElement read(ZipContainer zip, String part, Predicate<XmlElement> consume)
      throws IOException {
    Builder builder = new Builder(consume);
    zip.parse(part, builder);
    return builder.root();
  }

  String name() {
    return name;
  }

  boolean exists() {
    return !name.isEmpty();
  }

  XmlElement parent() {
    return parent == null ? MISSING : parent;
  }

  /** Returns the child elements and the {@link #TEXT} between them. */
  List<XmlElement> content() {
    return content;
  }

  List<XmlElement> children() {
    return content.stream().filter(child -> !child.name.equals(TEXT)).toList();
  }

  List<XmlElement> children(String named) {
    return content.stream().filter(child -> child.name.equals(named)).toList();
  }

  XmlElement child(String named) {
    for (XmlElement child : content) {
      if (child.name.equals(named)) {
        return child;
      }
    }
    return MISSING;
  }

  XmlElement firstChild() {
    return children().stream().findFirst().orElse(MISSING);
  }

  Stream<XmlElement> descendants(String named) {
    return content.stream()
        .flatMap(child -> child.name.equals(named) ? Stream.of(child) : child.descendants(named));
  }

  String text() {
    if (content.size() == 1) {
      return content.get(0).text();
    }
    return content.isEmpty()
        ? characters
        : content.stream().map(XmlElement::text).collect(Collectors.joining());
  }

  String get(String attribute) {
    for (int i = 0; i < attributes.length; i += 2) {
      if (attributes[i].equals(attribute)) {
        return attributes[i + 1];
      }
    }
    return "";
  }

  boolean has(String attribute) {
    return !get(attribute).isEmpty();
  }

  boolean flag(String attribute, boolean otherwise) {
    String value = get(attribute);
    return value.isEmpty() ? otherwise : value.equals("1") || value.equals("true");
  }

  int integer(String attribute, int otherwise) {
    return (int) decimal(attribute, otherwise);
  }

  double decimal(String attribute, double otherwise) {
    return has(attribute) ? Double.parseDouble(get(attribute)) : otherwise;
  }

  /** Builds the tree, failing before it can exhaust the heap. */
  static final class Builder extends DefaultHandler {
    private record Mark(int children, int held, int length) {}

    private final Predicate<XmlElement> consume;
    private final Deque<Mark> marks = new ArrayDeque<>();
    private final StringBuilder pending = new StringBuilder();
    private XmlElement open = new XmlElement("", null);
    private int held;
    private int length;

    Builder(Predicate<XmlElement> consume) {
      this.consume = consume;
    }

    XmlElement root() {
      return open.firstChild();
    }

    @Override
    public void startElement(String uri, String name, String qualified, Attributes attributes) {
      marks.push(new Mark(open.content.size(), held, length));
      endText();
      if (++held > MAX_HELD || marks.size() > MAX_DEPTH) {
        throw new TableCollector.TooLargeException();
      }
      String[] pairs = new String[2 * attributes.getLength()];
      Arrays.setAll(
          pairs, i -> i % 2 == 0 ? attributes.getLocalName(i / 2) : attributes.getValue(i / 2));
      XmlElement started = new XmlElement(name, open, pairs);
      open.content.add(started);
      open = started;
    }

    @Override
    public void characters(char[] text, int start, int count) {
      TableCollector.requireCellLength(length + pending.length() + count);
      pending.append(text, start, count);
    }

    private void endText() {
      if (!pending.isEmpty()) {
        XmlElement text = new XmlElement(TEXT, open);
        text.characters = pending.toString();
        open.content.add(text);
        length += pending.length();
        pending.setLength(0);
      }
    }

    @Override
    public void endElement(String uri, String name, String qualified) {
      endText();
      XmlElement ended = open;
      open = ended.parent();
      Mark before = marks.pop();
      if (consume.test(ended)) {
        open.content.subList(before.children(), open.content.size()).clear();
        held = before.held();
        length = before.length();
      }
    }
  }
}
