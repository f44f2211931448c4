package org.candour.document.write.chart;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Collects the marks of a plot, from back to front. */
final class Canvas {

  static final int LINE_HEIGHT = 17;

  /** The distance from the top of a line to the baseline of its text. */
  private static final int ASCENT = 13;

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

  /** Returns the height of a row's label and detail, once they are wrapped to this width. */
  int labelHeight(double width, String label, String detail) {
    return LINE_HEIGHT * (wrap(label, width).size() + wrap(detail, width).size());
  }

  /** Labels a row on as many lines as the text needs. A label above a detail is always bold. */
  void rowLabel(int middle, double width, String label, String detail, boolean bold) {
    int y = middle - labelHeight(width, label, detail) / 2 + ASCENT;
    for (String line : wrap(label, width)) {
      text(0, y, line, Tone.INK, bold || !detail.isEmpty());
      y += LINE_HEIGHT;
    }
    for (String line : wrap(detail, width)) {
      text(0, y, line, Tone.GREY, false);
      y += LINE_HEIGHT;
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

  /** Breaks lines between words, and within a word only if it is longer than a line. */
  private List<String> wrap(String text, double width) {
    int room = Math.max(1, (int) (width / characterWidth()));
    List<String> lines = new ArrayList<>();
    String rest = text.strip();
    while (rest.codePointCount(0, rest.length()) > room) {
      int limit = rest.offsetByCodePoints(0, room);
      int space = rest.lastIndexOf(' ', limit);
      int end = space > 0 ? space : limit;
      lines.add(rest.substring(0, end));
      rest = rest.substring(end).strip();
    }
    if (!rest.isEmpty()) {
      lines.add(rest);
    }
    return lines;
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
