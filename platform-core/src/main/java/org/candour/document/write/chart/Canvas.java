package org.candour.document.write.chart;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Collects the marks of a plot, from back to front. */
final class Canvas {

  static final int LINE_HEIGHT = 17;

  /** The width of an average character, as a percentage of a chart 480 pixels wide. */
  private static final double CHARACTER_WIDTH = 1.5;

  /** Like {@link #CHARACTER_WIDTH}, on a phone, where a chart is about 300 pixels wide. */
  private static final double NARROW_CHARACTER_WIDTH = 2.2;

  private final List<Mark> marks = new ArrayList<>();
  private final boolean narrow;
  private int height;

  Canvas(boolean narrow) {
    this.narrow = narrow;
  }

  /** Centres the caption of an axis, using the whole width on a phone. */
  void caption(double middle, int y, String text) {
    centredText(narrow ? 50 : middle, y, text, Tone.GREY, false);
  }

  private double characterWidth() {
    return narrow ? NARROW_CHARACTER_WIDTH : CHARACTER_WIDTH;
  }

  void add(Mark mark) {
    marks.add(mark);
  }

  void text(double x, int y, String text, Tone tone, boolean bold) {
    add(new Mark.Text(x, y, text, tone, bold, false));
  }

  void centredText(double x, int y, String text, Tone tone, boolean bold) {
    add(new Mark.Text(x, y, text, tone, bold, true));
  }

  /** Labels a row on up to two lines. The table has any text that is cut. */
  void rowLabel(int middle, double width, String label, String detail, boolean bold) {
    int room = (int) (width / characterWidth());
    if (!detail.isEmpty()) {
      text(0, middle - 3, shorten(label, room), Tone.INK, true);
      text(0, middle + 14, shorten(detail, room), Tone.GREY, false);
      return;
    }
    int space = label.length() <= room ? -1 : label.lastIndexOf(' ', room);
    if (space < 0) {
      text(0, middle + 5, shorten(label, room), Tone.INK, bold);
    } else {
      text(0, middle - 3, label.substring(0, space), Tone.INK, bold);
      text(0, middle + 13, shorten(label.substring(space + 1), room), Tone.INK, bold);
    }
  }

  /** Returns the width of a column that fits the labels, up to a maximum. */
  double labelWidth(Stream<String> labels, double maximum) {
    double longest = labels.mapToDouble(this::widthOf).max().orElse(0);
    if (longest == 0) {
      return 0;
    }
    return Math.min(narrow ? 38 : maximum, longest + 3);
  }

  double widthOf(String text) {
    return text.length() * characterWidth();
  }

  private static String shorten(String text, int room) {
    return text.codePointCount(0, text.length()) <= room
        ? text
        : text.substring(0, text.offsetByCodePoints(0, Math.max(1, room - 1))).strip() + "…";
  }

  List<Mark> marks() {
    return marks;
  }

  int height() {
    return height;
  }

  void setHeight(int height) {
    this.height = height;
  }
}
