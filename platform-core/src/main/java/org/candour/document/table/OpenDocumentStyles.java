package org.candour.document.table;

import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.xml.sax.Attributes;
import org.xml.sax.helpers.DefaultHandler;

/** The styles of an OpenDocument file, as far as they affect what a cell means. */
final class OpenDocumentStyles extends DefaultHandler {
  private static final int MAX_INHERITANCE = 10;
  private static final String PARENT = "parent-style-name";
  private static final String DATA_STYLE = "data-style-name";

  private record Key(String style, String property) {}

  private final Map<Key, String> properties = new HashMap<>();
  private String current = "";

  @Override
  public void startElement(String uri, String name, String qualified, Attributes attributes) {
    switch (name) {
      case "style", "default-style", "date-style", "time-style", "number-style", "text-style" -> {
        current = XmlAttributes.text(attributes, "name");
        put(PARENT, XmlAttributes.text(attributes, PARENT));
        put(DATA_STYLE, XmlAttributes.text(attributes, DATA_STYLE));
      }
      case "table-cell-properties" ->
          put("fill", XmlAttributes.text(attributes, "background-color"));
      case "table-properties" -> put("display", XmlAttributes.text(attributes, "display"));
      case "text-properties" -> {
        put("ink", XmlAttributes.text(attributes, "color"));
        put("strike", XmlAttributes.text(attributes, "text-line-through-style"));
        put("display", XmlAttributes.text(attributes, "display"));
      }
      case "day", "month", "year", "hours" -> put(name, "shown");
      default -> {}
    }
  }

  private void put(String property, String value) {
    if (!value.isEmpty() && !current.isEmpty()) {
      properties.put(new Key(current, property), value);
    }
  }

  private String get(String style, String property) {
    String name = style;
    for (int i = 0; i < MAX_INHERITANCE && !name.isEmpty(); i++) {
      String value = properties.get(new Key(name, property));
      if (value != null) {
        return value;
      }
      name = properties.getOrDefault(new Key(name, PARENT), "");
    }
    return "";
  }

  String fill(String style) {
    return XmlAttributes.colour(get(style, "fill"));
  }

  boolean isConcealed(String style) {
    return get(style, "ink").equalsIgnoreCase(fill(style).isEmpty() ? "#FFFFFF" : fill(style));
  }

  boolean isStruck(String style) {
    return !Set.of("", "none").contains(get(style, "strike"));
  }

  boolean isHidden(String style) {
    return Set.of("false", "none").contains(get(style, "display"));
  }

  /** Returns a cell's {@link Cell#isoDate}. */
  String isoDate(String style, Attributes cell) {
    String date = XmlAttributes.text(cell, "date-value");
    String time = XmlAttributes.text(cell, "time-value");
    try {
      if (date.isEmpty()) {
        Duration since = time.isEmpty() ? Duration.ofDays(1) : Duration.parse(time);
        return since.toDays() != 0
            ? ""
            : NumberFormatter.iso(
                LocalDate.EPOCH.atStartOfDay().plus(since), false, false, false, true);
      }
      String format = get(style, DATA_STYLE);
      boolean month = !get(format, "month").isEmpty();
      boolean year = !get(format, "year").isEmpty();
      boolean unformatted = !month && !year;
      return NumberFormatter.iso(
          date.contains("T") ? LocalDateTime.parse(date) : LocalDate.parse(date).atStartOfDay(),
          unformatted || !get(format, "day").isEmpty(),
          month,
          year,
          unformatted || !get(format, "hours").isEmpty());
    } catch (DateTimeParseException invalid) {
      return "";
    }
  }
}
