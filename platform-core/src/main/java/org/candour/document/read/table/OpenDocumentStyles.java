package org.candour.document.read.table;

import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.DateUtil;
import org.candour.document.read.table.CellFormat.Trait;
import org.candour.document.read.visible.Appearance;
import org.candour.document.read.visible.Appearance.Position;
import org.jspecify.annotations.Nullable;

/** Resolves the styles of an OpenDocument spreadsheet. */
final class OpenDocumentStyles {
  static final String CELL = "table-cell";
  private static final String DATA = "data";
  private static final String TEXT = "text-properties";
  private static final int MAX_INHERITANCE = 50;
  private static final Pattern LENGTH = Pattern.compile("(-?\\d*\\.?\\d+)(cm|mm|in|pt|pc|px|%)");
  private static final Pattern KNOWN =
      Pattern.compile("(text|paragraph|table-cell)-properties|map");
  private static final Set<String> NOT_THE_VALUE = Set.of("text", TEXT, "map", "fill-character");

  private record Key(String family, String name) {}

  private final Map<Key, XmlElement> styles = new HashMap<>();
  private final Map<Key, CellFormat> resolved = new HashMap<>();

  /** Adds the children of a list of styles, fonts or page styles. */
  void addAll(XmlElement list) {
    for (XmlElement style : list.children()) {
      String kind = style.name().endsWith("-style") ? DATA : style.name();
      String family = style.has("family") ? style.get("family") : kind;
      styles.put(new Key(family, style.get("name")), style);
      if (style.has("display-name")) {
        styles.putIfAbsent(new Key(family, style.get("display-name")), style);
      }
    }
  }

  XmlElement find(String family, String name) {
    return styles.getOrDefault(new Key(family, name), XmlElement.MISSING);
  }

  /** Returns a style and its ancestors, nearest first. */
  private Stream<XmlElement> lineage(String family, String name) {
    return Stream.iterate(
            find(family, name),
            XmlElement::exists,
            style ->
                style.has("parent-style-name")
                    ? find(family, style.get("parent-style-name"))
                    : XmlElement.MISSING)
        .limit(MAX_INHERITANCE);
  }

  String property(String family, String name, String attribute) {
    return lineage(family, name)
        .map(style -> style.get(attribute) + style.child(family + "-properties").get(attribute))
        .filter(value -> !value.isEmpty())
        .findFirst()
        .orElse("");
  }

  CellFormat cell(String name) {
    return resolved.computeIfAbsent(
        new Key("", name),
        unused ->
            resolve(CELL, name, false)
                .over(resolve(CELL, "", false))
                .over(CellFormat.colours(CellFormat.CONTRASTING, null))
                .with(Trait.SHRUNK_TO_FIT, property(CELL, name, "shrink-to-fit").equals("true"))
                .with(Trait.WRAPPED, property(CELL, name, "wrap-option").equals("wrap")));
  }

  /** Returns what the style of a span, paragraph or condition changes. */
  CellFormat changes(String family, String name) {
    return name.isEmpty()
        ? CellFormat.NONE
        : resolved.computeIfAbsent(new Key(family, name), unused -> resolve(family, name, true));
  }

  private CellFormat resolve(String family, String name, boolean overlay) {
    String fill = property(family, name, "background-color");
    Integer paper =
        overlay && family.equals(CELL) && fill.equals("transparent")
            ? Integer.valueOf(Appearance.WHITE)
            : colour(fill);
    return lineage(family, name)
        .map(this::font)
        .reduce(CellFormat.colours(null, paper), CellFormat::over);
  }

  private CellFormat font(XmlElement style) {
    XmlElement text = style.child(TEXT);
    String strike = text.get("text-line-through-style") + text.get("text-line-through-type");
    XmlElement face = text.has("font-name") ? find("font-face", text.get("font-name")) : text;
    String font =
        face.has("font-family") ? face.get("font-family").replace("'", "") : text.get("font-name");
    String[] position = text.get("text-position").split(" ", -1);
    return new CellFormat(
            text.flag("use-window-font-color", false)
                ? Integer.valueOf(CellFormat.CONTRASTING)
                : colour(text.get("color")),
            null,
            text.has("font-size") ? points(text.get("font-size"), Appearance.PLAIN.points()) : null,
            strike.isEmpty() ? null : !strike.contains("none"),
            position(position[0]),
            font.isEmpty() ? null : font,
            null,
            Set.of())
        .with(
            Trait.HIDDEN,
            text.get("display").matches("none|condition")
                || isTiny(text.get("text-scale"))
                || (position.length > 1 && isTiny(position[1])))
        .with(
            Trait.NOT_UNDERSTOOD,
            !style.children().stream().map(XmlElement::name).allMatch(KNOWN.asMatchPredicate()));
  }

  private static boolean isTiny(String scale) {
    return points(scale, 1) < 0.25;
  }

  private static @Nullable Position position(String shift) {
    if (shift.equals("sub") || shift.startsWith("-")) {
      return Position.SUBSCRIPT;
    }
    if (shift.isEmpty()) {
      return null;
    }
    return points(shift, 1) > 0 ? Position.SUPERSCRIPT : Position.BASELINE;
  }

  static @Nullable Integer colour(String value) {
    return value.matches("#\\p{XDigit}{6}") ? HexFormat.fromHexDigits(value.substring(1)) : null;
  }

  /** Converts a length, which may be missing or a percentage of the usual one. */
  static double points(String length, double usual) {
    Matcher parts = LENGTH.matcher(length);
    if (!parts.matches()) {
      return usual;
    }
    return Double.parseDouble(parts.group(1))
        * switch (parts.group(2)) {
          case "cm" -> 72 / 2.54;
          case "mm" -> 72 / 25.4;
          case "in" -> 72;
          case "pc" -> 12;
          case "px" -> 0.75;
          case "%" -> usual / 100;
          default -> 1;
        };
  }

  /** Returns the part of a style's number format that applies to a number, or to text. */
  XmlElement dataStyle(String cellStyle, @Nullable Double number) {
    XmlElement data = find(DATA, property(CELL, cellStyle, "data-style-name"));
    for (XmlElement map : data.children("map")) {
      if (number != null && Condition.holds(number, map.get("condition").replace("value()", ""))) {
        return find(DATA, map.get("apply-style-name"));
      }
    }
    return data.name().equals("text-style") == (number == null) ? data : XmlElement.MISSING;
  }

  /** Returns a number format's colour, and the fixed text that it shows in place of any value. */
  static CellFormat effectOf(XmlElement data) {
    if (!data.exists()) {
      return CellFormat.NONE;
    }
    String fixed = '"' + data.text().strip().replace("\"", "") + '"';
    return CellFormat.colours(colour(data.child(TEXT).get("color")), null)
        .withCode(
            data.children().stream().allMatch(part -> NOT_THE_VALUE.contains(part.name()))
                ? String.join(";", Collections.nCopies(4, fixed))
                : null);
  }

  /** Returns a cell's {@link Cell#isoDate}. */
  static String isoDate(XmlElement data, XmlElement cell) {
    String date = cell.get("date-value");
    String time = cell.get("time-value");
    try {
      if (date.isEmpty()) {
        Duration since = time.isEmpty() ? Duration.ofDays(1) : Duration.parse(time);
        return since.toDays() != 0
            ? ""
            : NumberFormatter.iso(
                LocalDate.EPOCH.atStartOfDay().plus(since), false, false, false, true);
      }
      boolean month = data.child("month").exists();
      boolean year = data.child("year").exists();
      boolean unformatted = !month && !year;
      return NumberFormatter.iso(
          dateTime(date),
          unformatted || data.child("day").exists(),
          month,
          year,
          unformatted || data.child("hours").exists());
    } catch (DateTimeParseException invalid) {
      return "";
    }
  }

  /** Returns the number, date or time in a cell as conditions compare it, or null for text. */
  static @Nullable Double number(XmlElement cell) {
    try {
      if (cell.has("date-value")) {
        return DateUtil.getExcelDate(dateTime(cell.get("date-value")));
      }
      if (cell.has("time-value")) {
        return Duration.parse(cell.get("time-value")).toSeconds()
            / (double) DateUtil.SECONDS_PER_DAY;
      }
      return cell.has("value") && !cell.get("value-type").equals("string")
          ? cell.decimal("value", 0)
          : null;
    } catch (DateTimeParseException | NumberFormatException invalid) {
      return null;
    }
  }

  private static LocalDateTime dateTime(String date) {
    return date.contains("T") ? LocalDateTime.parse(date) : LocalDate.parse(date).atStartOfDay();
  }
}
