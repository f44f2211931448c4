package org.candour.document.read.table;

import java.math.BigInteger;
import java.util.List;
import org.apache.poi.hssf.record.PaletteRecord;
import org.candour.document.read.visible.Appearance;
import org.jspecify.annotations.Nullable;

/** The arithmetic of Excel's colours, which are held as 0xRRGGBB. */
final class ExcelColours {
  /** The fill patterns, in the order in which an .xls file numbers them. */
  static final List<String> PATTERNS =
      List.of(
          ("none solid mediumGray darkGray lightGray darkHorizontal darkVertical darkDown darkUp"
                  + " darkGrid darkTrellis lightHorizontal lightVertical lightDown lightUp"
                  + " lightGrid lightTrellis gray125 gray0625")
              .split(" "));

  /** How many sixteenths of a cell each pattern inks. */
  private static final int[] DENSITY = {0, 16, 8, 12, 4, 8, 8, 8, 8, 8, 12, 4, 4, 4, 4, 7, 6, 2, 1};

  private static final int[] FIXED = {
    0x000000, 0xFFFFFF, 0xFF0000, 0x00FF00, 0x0000FF, 0xFFFF00, 0xFF00FF, 0x00FFFF
  };
  private static final int WINDOW_BACKGROUND = 65;

  private ExcelColours() {}

  static int indexed(int index, PaletteRecord palette) {
    if (index >= 0 && index < FIXED.length) {
      return FIXED[index];
    }
    byte[] rgb = palette.getColor(index);
    if (rgb == null) {
      return index == WINDOW_BACKGROUND ? Appearance.WHITE : Appearance.BLACK;
    }
    return new BigInteger(1, rgb).intValue();
  }

  static @Nullable Integer pattern(int pattern, int foreground, int background) {
    return pattern <= 0 || pattern >= DENSITY.length
        ? null
        : mix(background, foreground, DENSITY[pattern] / 16.0);
  }

  static int tinted(int colour, double tint) {
    return mix(colour, tint < 0 ? Appearance.BLACK : Appearance.WHITE, Math.min(1, Math.abs(tint)));
  }

  static int mix(int base, int added, double share) {
    int mixed = 0;
    for (int shift = 0; shift < 24; shift += 8) {
      int from = (base >> shift) & 0xFF;
      mixed |= (int) (from + (((added >> shift) & 0xFF) - from) * share) << shift;
    }
    return mixed;
  }
}
