package org.candour.document.read.text;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Works out the numbers of an OpenDocument's list items and headings. */
final class OdfLists {
  private static final int MAX_DEPTH = 10;
  private static final String OUTLINE = "(outline)";
  private static final Map<String, String> FORMATS =
      Map.of(
          "1",
          "decimal",
          "a",
          "lowerLetter",
          "A",
          "upperLetter",
          "i",
          "lowerRoman",
          "I",
          "upperRoman",
          "01, 02, 03, ...",
          "decimalZero");

  private record Level(String style, int depth) {}

  private record OpenList(Level level, NavigableMap<Integer, Integer> counts) {}

  private final Map<Level, OdfAttributes> levels = new HashMap<>();
  private final Map<String, NavigableMap<Integer, Integer>> byId = new HashMap<>();
  private final Map<String, NavigableMap<Integer, Integer>> byStyle = new HashMap<>();
  private final NavigableMap<Integer, Integer> headings = new TreeMap<>();
  private final Deque<OpenList> open = new ArrayDeque<>();

  void readStyle(XMLStreamReader xml) throws XMLStreamException {
    String name = xml.getLocalName().equals("outline-style") ? OUTLINE : Xml.attribute(xml, "name");
    while (xml.nextTag() == XMLStreamReader.START_ELEMENT) {
      OdfAttributes level = OdfAttributes.of(xml);
      levels.put(new Level(name, level.count("level")), level);
      Xml.skip(xml);
    }
  }

  void start(OdfAttributes list) {
    OpenList outer = open.peek();
    if (outer != null) {
      open.push(
          new OpenList(
              new Level(outer.level().style(), outer.level().depth() + 1), outer.counts()));
      return;
    }
    String style = list.get("style-name");
    NavigableMap<Integer, Integer> counts = new TreeMap<>();
    if (list.has("continue-list")) {
      counts = byId.getOrDefault(list.get("continue-list"), counts);
    } else if (list.is("continue-numbering", "true")) {
      counts = byStyle.getOrDefault(style, counts);
    }
    byId.put(list.get("id"), counts);
    byStyle.put(style, counts);
    open.push(new OpenList(new Level(style, 1), counts));
  }

  void end() {
    open.pop();
  }

  /** Counts an item and returns its label, or empty if that cannot be worked out. */
  Optional<String> item(OdfAttributes item) {
    return Optional.ofNullable(open.peek())
        .flatMap(list -> next(list.level(), list.counts(), item));
  }

  Optional<String> heading(OdfAttributes heading) {
    Level level = new Level(OUTLINE, heading.count("outline-level"));
    return open.isEmpty() && levels.containsKey(level) && !heading.is("is-list-header", "true")
        ? next(level, headings, heading)
        : Optional.of("");
  }

  private Optional<String> next(
      Level level, NavigableMap<Integer, Integer> counts, OdfAttributes item) {
    OdfAttributes style = levels.get(level);
    if (style == null) {
      return Optional.empty();
    }
    counts.tailMap(level.depth(), item.has("start-value")).clear();
    counts.merge(
        level.depth(),
        (item.has("start-value") ? item : style).count("start-value"),
        (last, first) -> last + 1);
    if (!style.has("num-format")) {
      return Optional.of(style.has("href") ? "•" : style.get("bullet-char"));
    }
    String label =
        style.has("num-list-format") ? style.get("num-list-format") : pattern(style, level.depth());
    for (int depth = 1; depth <= MAX_DEPTH; depth++) {
      OdfAttributes shown =
          levels.getOrDefault(new Level(level.style(), depth), OdfAttributes.EMPTY);
      String format = FORMATS.get(shown.get("num-format"));
      String place = "%" + depth + "%";
      if (format == null && !shown.is("num-format", "") && label.contains(place)) {
        return Optional.empty();
      }
      label =
          label.replace(
              place,
              format == null
                  ? ""
                  : ListNumbers.format(
                      counts.getOrDefault(depth, shown.count("start-value")), format));
    }
    return Optional.of(label);
  }

  private static String pattern(OdfAttributes style, int depth) {
    return IntStream.rangeClosed(
            Math.max(1, depth - style.count("display-levels") + 1), Math.min(depth, MAX_DEPTH))
        .mapToObj(shown -> "%" + shown + "%")
        .collect(Collectors.joining(".", style.get("num-prefix"), style.get("num-suffix")));
  }
}
