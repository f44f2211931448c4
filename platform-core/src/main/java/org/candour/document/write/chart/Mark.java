package org.candour.document.write.chart;

/**
 * One element of a laid-out chart. Horizontal positions are percentages of the width, so that the
 * chart can stretch while its text keeps its size. Vertical positions are pixels.
 */
sealed interface Mark {

  record Box(double x, int y, double width, int height, Tone fill, boolean outlined)
      implements Mark {}

  /** A grid line. */
  record Stroke(double x1, int y1, double x2, int y2) implements Mark {}

  record Text(double x, int y, String text, Tone tone, boolean bold, boolean centred)
      implements Mark {}
}
