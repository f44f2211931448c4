package org.candour.application.common.imports;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.document.read.table.Cell;

/** Names a cell's fill colour, so that a user can say what it means. */
public final class FillColour {
  private static final Pattern DESCRIPTION = Pattern.compile("[a-z]+ fill \\((#[0-9A-F]{6})\\)");

  /** The name of each range of hues, by the degree at which it starts. */
  private static final TreeMap<Integer, String> HUES =
      new TreeMap<>(
          Map.of(
              0, "red", 18, "amber", 52, "yellow", 70, "green", 170, "blue", 260, "purple", 330,
              "red"));

  /** A colour whose channels differ by less than this is grey. */
  private static final int GREY_SPREAD = 12;

  private FillColour() {}

  /** Returns a text such as "green fill (#00B050)"; empty if the cell has no fill or is white. */
  public static String describe(Cell cell) {
    String code = cell.fill().toUpperCase(Locale.ROOT);
    return code.matches("#[0-9A-F]{6}") && !code.equals("#FFFFFF")
        ? name(Integer.parseInt(code.substring(1), 16)) + " fill (" + code + ")"
        : "";
  }

  /** Returns the colour code in a description; empty for any other text. */
  static String codeIn(String text) {
    Matcher description = DESCRIPTION.matcher(text);
    return description.matches() ? description.group(1) : "";
  }

  private static String name(int rgb) {
    int red = rgb >> 16;
    int green = (rgb >> 8) & 0xFF;
    int blue = rgb & 0xFF;
    int maximum = Math.max(red, Math.max(green, blue));
    int spread = maximum - Math.min(red, Math.min(green, blue));
    if (spread < GREY_SPREAD) {
      return "grey";
    }
    int hue;
    if (maximum == red) {
      hue = 60 * (green - blue) / spread;
    } else if (maximum == green) {
      hue = 120 + 60 * (blue - red) / spread;
    } else {
      hue = 240 + 60 * (red - green) / spread;
    }
    return Objects.requireNonNull(HUES.floorEntry(Math.floorMod(hue, 360))).getValue();
  }
}
