package org.candour.document.read.text;

import org.candour.document.read.visible.Appearance;
import org.candour.document.read.visible.Appearance.Position;

/** The formatting of text while a reader applies one style or property after another. */
final class TextFormat {
  /** An automatic colour, or no shading. */
  static final int NONE = -1;

  /** A picture or gradient, on which any colour may be legible. */
  static final int VARIED = -2;

  /** Letters drawn this many points closer together overlap. */
  static final double CRAMPED = -3;

  boolean hidden;
  boolean deleted;
  boolean struck;
  boolean doubleStruck;

  /** Whether it has a property that is neither understood nor known to be harmless. */
  boolean unknown;

  int ink = NONE;
  int shading = NONE;
  int highlight = NONE;
  double points = 12;
  double widthPercent = 100;
  Position position = Position.BASELINE;

  /** Points above the line. */
  double rise;

  String font = "";

  TextFormat copy() {
    TextFormat copy = new TextFormat();
    copy.hidden = hidden;
    copy.deleted = deleted;
    copy.struck = struck;
    copy.doubleStruck = doubleStruck;
    copy.unknown = unknown;
    copy.ink = ink;
    copy.shading = shading;
    copy.highlight = highlight;
    copy.points = points;
    copy.widthPercent = widthPercent;
    copy.position = position;
    copy.rise = rise;
    copy.font = font;
    return copy;
  }

  /** Returns the appearance on a paragraph, cell or page of this colour. */
  Appearance on(int behind) {
    int shade = over(shading, over(behind, Appearance.WHITE));
    int drawn = over(ink, shade == VARIED ? Appearance.BLACK : Appearance.automaticInk(shade));
    int paper = over(highlight, shade);
    Position moved = rise > 0 ? Position.SUPERSCRIPT : Position.SUBSCRIPT;
    return new Appearance(
        hidden,
        drawn,
        paper == VARIED ? Appearance.automaticInk(drawn) : paper,
        points * Math.min(1, widthPercent / 100),
        struck || doubleStruck,
        Math.abs(rise) >= points / 5 ? moved : position,
        font);
  }

  static int over(int colour, int behind) {
    return colour == NONE ? behind : colour;
  }

  /** Returns the colour of a pattern that covers a share, from 0 to 1, of its background. */
  static int blend(int pattern, int background, double share) {
    if (share <= 0) {
      return background;
    }
    int blended = 0;
    for (int shift = 0; shift < 24; shift += 8) {
      int front = (over(pattern, Appearance.BLACK) >> shift) & 0xFF;
      int back = (over(background, Appearance.WHITE) >> shift) & 0xFF;
      blended |= (int) Math.round(back + (front - back) * Math.min(1, share)) << shift;
    }
    return blended;
  }

  /** Converts a Windows colour, 0xBBGGRR, whose top byte is set if it is automatic. */
  static int windowsColour(int colour) {
    return colour >>> 24 == 0 ? Integer.reverseBytes(colour) >>> 8 : NONE;
  }
}
