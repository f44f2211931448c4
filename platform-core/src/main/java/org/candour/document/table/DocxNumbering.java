package org.candour.document.table;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.candour.document.office.ZipContainer;
import org.xml.sax.Attributes;
import org.xml.sax.helpers.DefaultHandler;

/** Works out the numbers that Word shows before paragraphs, which the file does not store. */
final class DocxNumbering extends DefaultHandler {
  private static final int LEVELS = 9;
  private static final int MAX_PROPERTIES = 200_000;
  private static final int MAX_VALUE_LENGTH = 100;
  private static final int MAX_INHERITANCE = 10;
  private static final int MAX_LETTERED = 3_999;
  private static final Pattern PLACEHOLDER = Pattern.compile("%([1-9])");

  /** A property of a list, an abstract list or a style. */
  private record Key(String owner, int level, String property) {}

  private final Map<Key, String> properties = new HashMap<>();
  private final Map<String, NavigableMap<Integer, Integer>> counters = new HashMap<>();
  private final Set<Key> restarted = new HashSet<>();
  private String owner = "";
  private int ownerLevel;

  static DocxNumbering read(ZipContainer zip, String mainPart) throws IOException {
    DocxNumbering numbering = new DocxNumbering();
    String folder = mainPart.substring(0, mainPart.lastIndexOf('/') + 1);
    zip.parse(folder + "numbering.xml", numbering);
    zip.parse(folder + "styles.xml", numbering);
    return numbering;
  }

  @Override
  public void startElement(String uri, String name, String qualified, Attributes attributes) {
    switch (name) {
      case "abstractNum", "num", "style" -> {
        owner = name + XmlAttributes.text(attributes, name + "Id");
        ownerLevel = 0;
      }
      case "lvl", "lvlOverride" -> ownerLevel = number(XmlAttributes.text(attributes, "ilvl"));
      case "abstractNumId",
          "start",
          "startOverride",
          "numFmt",
          "lvlText",
          "numId",
          "ilvl",
          "basedOn" -> {
        String value = XmlAttributes.text(attributes, "val");
        if (properties.size() < MAX_PROPERTIES && value.length() <= MAX_VALUE_LENGTH) {
          properties.put(new Key(owner, ownerLevel, name), value);
        }
      }
      default -> {}
    }
  }

  /**
   * Counts a paragraph and returns its number, which is blank for a bullet or plain text.
   *
   * @param paragraph its own {@code pStyle}, {@code numId} and {@code ilvl}
   * @return empty if it has a number that cannot be worked out
   */
  Optional<String> next(Map<String, String> paragraph) {
    String list = inherited(paragraph, "numId");
    if (list.isEmpty() || list.equals("0")) {
      return Optional.of("");
    }
    int level = Math.min(LEVELS - 1, number(inherited(paragraph, "ilvl")));
    String format = ofList(list, level, "numFmt");
    if (!format.matches("bullet|none|decimal(Zero)?|(lower|upper)(Letter|Roman)")) {
      return Optional.empty();
    }
    Map<Integer, Integer> counts = count(list, level);
    String pattern = format.equals("bullet") ? "" : ofList(list, level, "lvlText");
    return Optional.of(
        PLACEHOLDER
            .matcher(pattern)
            .replaceAll(
                found -> {
                  int shown = Integer.parseInt(found.group(1)) - 1;
                  return format(
                      counts.getOrDefault(shown, number(ofList(list, shown, "start"))),
                      ofList(list, shown, "numFmt"));
                }));
  }

  /** Lists with the same abstract list share their count, unless one restarts it. */
  private Map<Integer, Integer> count(String list, int level) {
    NavigableMap<Integer, Integer> counts =
        counters.computeIfAbsent(abstractOf(list), key -> new TreeMap<>());
    counts.tailMap(level, false).clear();
    Key restart = new Key("num" + list, level, "startOverride");
    if (properties.containsKey(restart) && restarted.add(restart)) {
      counts.put(level, number(properties.get(restart)));
    } else {
      counts.merge(level, number(ofList(list, level, "start")), (last, start) -> last + 1);
    }
    return counts;
  }

  private String inherited(Map<String, String> paragraph, String property) {
    String value = paragraph.getOrDefault(property, "");
    String style = paragraph.getOrDefault("pStyle", "");
    for (int i = 0; i < MAX_INHERITANCE && value.isEmpty() && !style.isEmpty(); i++) {
      value = get("style" + style, 0, property);
      style = get("style" + style, 0, "basedOn");
    }
    return value;
  }

  private String ofList(String list, int level, String property) {
    return properties.getOrDefault(
        new Key("num" + list, level, property), get(abstractOf(list), level, property));
  }

  private String abstractOf(String list) {
    return "abstractNum" + get("num" + list, 0, "abstractNumId");
  }

  private String get(String of, int level, String property) {
    return properties.getOrDefault(new Key(of, level, property), "");
  }

  private static int number(String text) {
    return text.matches("\\d{1,6}") ? Integer.parseInt(text) : 0;
  }

  private static String format(int number, String format) {
    if (number < 1 || number > MAX_LETTERED) {
      return Integer.toString(number);
    }
    String text =
        switch (format) {
          case "lowerLetter", "upperLetter" ->
              Character.toString('a' + (number - 1) % 26).repeat((number - 1) / 26 + 1);
          case "lowerRoman", "upperRoman" ->
              org.apache.poi.hwpf.converter.NumberFormatter.getNumber(number, 2);
          case "decimalZero" -> String.format(Locale.ROOT, "%02d", number);
          default -> Integer.toString(number);
        };
    return format.startsWith("upper") ? text.toUpperCase(Locale.ROOT) : text;
  }
}
