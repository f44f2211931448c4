package org.candour.document.read.text;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.poi.sl.draw.DrawPaint;
import org.apache.poi.sl.usermodel.PresetColor;
import org.candour.document.read.visible.Appearance;

/**
 * Resolves the ways in which a Word file names a colour to 0xRRGGBB. Empty means automatic or none.
 */
final class DocxColours {
  private static final Pattern HEX = Pattern.compile("#?(\\p{XDigit}{6})");
  private static final Map<String, String> THEME_NAMES =
      Map.of(
          "text1",
          "t1",
          "tx1",
          "t1",
          "text2",
          "t2",
          "tx2",
          "t2",
          "background1",
          "bg1",
          "background2",
          "bg2");
  private static final Map<String, String> USUAL_MAPPING =
      Map.of("t1", "dark1", "t2", "dark2", "bg1", "light1", "bg2", "light2");

  /** The highlights that differ from the web colours of the same name. */
  private static final Map<String, String> HIGHLIGHTS =
      Map.of(
          "green",
          "00FF00",
          "darkBlue",
          "000080",
          "darkCyan",
          "008080",
          "darkGreen",
          "008000",
          "darkMagenta",
          "800080",
          "darkRed",
          "800000",
          "darkYellow",
          "808000",
          "darkGray",
          "808080",
          "lightGray",
          "C0C0C0");

  private final DocxNode scheme;
  private final DocxNode mapping;

  DocxColours(DocxNode theme, DocxNode settings) {
    scheme = theme.first("clrScheme");
    mapping = settings.child("clrSchemeMapping");
  }

  Optional<Integer> ink(DocxNode colour) {
    return themed(colour, "val", "themeColor", "theme");
  }

  Optional<Integer> foreground(DocxNode element) {
    return themed(element, "color", "themeColor", "theme");
  }

  static Optional<Integer> highlight(DocxNode highlight) {
    return named(HIGHLIGHTS.getOrDefault(highlight.value(), highlight.value()));
  }

  /** A pattern is seen as a mixture of its two colours. */
  Optional<Integer> shading(DocxNode shading) {
    String pattern = shading.value();
    if (!shading.exists() || pattern.equals("nil")) {
      return Optional.empty();
    }
    Optional<Integer> fill = themed(shading, "fill", "themeFill", "themeFill");
    if (pattern.isEmpty() || pattern.equals("clear")) {
      return fill;
    }
    double share =
        pattern.equals("solid") ? 1 : DocxNode.measure(pattern.replace("pct", ""), 100, 1 / 3.0);
    return Optional.of(
        mix(foreground(shading).orElse(Appearance.BLACK), fill.orElse(Appearance.WHITE), share));
  }

  /** Returns the colour inside a fill of a drawing or a text effect. */
  Optional<Integer> drawn(DocxNode fill) {
    DocxNode colour = fill.first("srgbClr", "schemeClr", "sysClr", "prstClr");
    Optional<Integer> base =
        colour.name.equals("schemeClr") ? ofTheme(colour.value()) : literal(colour);
    return base.map(
        rgb ->
            lit(
                rgb,
                colour.child("lumMod").number(100_000) / 1e5,
                colour.child("lumOff").number(0) / 1e5));
  }

  private static Optional<Integer> literal(DocxNode colour) {
    return named(colour.get("lastClr")).or(() -> named(colour.value()));
  }

  static Optional<Integer> named(String colour) {
    if (colour.isEmpty()) {
      return Optional.empty();
    }
    Matcher hex =
        HEX.matcher(
            colour.startsWith("#")
                ? colour.replaceFirst("^#(.)(.)(.)\\b", "$1$1$2$2$3$3")
                : colour);
    return hex.lookingAt()
        ? Optional.of(Integer.parseInt(hex.group(1), 16))
        : Optional.ofNullable(PresetColor.valueOfOoxmlId(colour.split(" ", -1)[0]))
            .map(preset -> preset.color)
            .map(rgb -> rgb.getRGB() & Appearance.WHITE);
  }

  private Optional<Integer> themed(DocxNode element, String literal, String theme, String prefix) {
    return ofTheme(element.get(theme))
        .map(
            rgb -> {
              double tint = share(element.get(prefix + "Tint"));
              return tint < 1
                  ? lit(rgb, tint, 1 - tint)
                  : lit(rgb, share(element.get(prefix + "Shade")), 0);
            })
        .or(() -> named(element.get(literal)));
  }

  private static double share(String hex) {
    return hex.matches("\\p{XDigit}{1,2}") ? Integer.parseInt(hex, 16) / 255.0 : 1;
  }

  private Optional<Integer> ofTheme(String name) {
    String role = THEME_NAMES.getOrDefault(name, name);
    String slot =
        mapping.get(role).isEmpty() ? USUAL_MAPPING.getOrDefault(role, role) : mapping.get(role);
    return literal(
        scheme
            .child(
                slot.replace("dark", "dk")
                    .replace("light", "lt")
                    .replace("followedHyperlink", "folHlink")
                    .replace("hyperlink", "hlink"))
            .first("srgbClr", "sysClr"));
  }

  private static int lit(int rgb, double times, double plus) {
    double[] hsl = DrawPaint.RGB2HSL(new java.awt.Color(rgb));
    return DrawPaint.HSL2RGB(hsl[0], hsl[1], hsl[2] * times + 100 * plus, 1).getRGB()
        & Appearance.WHITE;
  }

  static int mix(int over, int under, double share) {
    int mixed = 0;
    for (int shift = 0; shift < 24; shift += 8) {
      mixed |=
          ((int)
                      Math.round(
                          ((over >> shift) & 0xFF) * share
                              + ((under >> shift) & 0xFF) * (1 - share))
                  & 0xFF)
              << shift;
    }
    return mixed;
  }
}
