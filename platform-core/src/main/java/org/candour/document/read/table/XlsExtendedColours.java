package org.candour.document.read.table;

import java.util.HashMap;
import java.util.Map;
import org.apache.poi.util.LittleEndian;
import org.candour.document.read.visible.Appearance;

/**
 * The exact colours that Excel 2007 and later store beside the nearest ones in the palette: XFExt,
 * in [MS-XLS] 2.4.355.
 */
final class XlsExtendedColours {
  static final int RECORD = 0x87D;
  static final int FOREGROUND = 4;
  static final int BACKGROUND = 5;
  static final int INK = 13;
  private static final int GRADIENT = 6;
  private static final int LAST_PROPERTY = 15;
  private static final int RGB = 2;
  private static final int THEMED = 3;

  final int style;
  private final Map<Integer, Integer> colours = new HashMap<>();
  private boolean themed;
  private boolean unknown;

  /** Reads the record, which starts with its number and length. */
  XlsExtendedColours(byte[] stored) {
    style = LittleEndian.getUShort(stored, 18);
    for (int at = 24;
        at + 4 <= stored.length;
        at += Math.max(4, LittleEndian.getUShort(stored, at + 2))) {
      int property = LittleEndian.getUShort(stored, at);
      unknown |= property == GRADIENT || property > LAST_PROPERTY;
      if (property == FOREGROUND || property == BACKGROUND || property == INK) {
        int kind = LittleEndian.getUShort(stored, at + 4);
        themed |= kind == THEMED;
        if (kind == RGB) {
          colours.put(
              property,
              ExcelColours.tinted(
                  Integer.reverseBytes(LittleEndian.getInt(stored, at + 8)) >>> 8,
                  LittleEndian.getShort(stored, at + 6) / (double) Short.MAX_VALUE));
        }
      }
    }
  }

  int colour(int property, int nearest) {
    return colours.getOrDefault(property, nearest);
  }

  /** A theme's colour is known only by its nearest, which will do if the contrast is strong. */
  boolean leavesDoubt(Appearance look) {
    return unknown
        || (themed && !look.isLegibleOn(ExcelColours.mix(look.ink(), look.paper(), 1 / 3.0)));
  }
}
