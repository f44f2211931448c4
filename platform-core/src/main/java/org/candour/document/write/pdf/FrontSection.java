package org.candour.document.write.pdf;

import java.util.List;

/**
 * A group of labelled lines on the front sheet of a booklet.
 *
 * @param main whether it starts a subject. Each subject after the first starts a new page.
 */
public record FrontSection(String heading, boolean main, List<Line> lines) {
  public FrontSection {
    lines = List.copyOf(lines);
  }

  /**
   * One line.
   *
   * @param warning whether the reader must not overlook it
   */
  public record Line(String label, String text, boolean warning) {
    public Line(String label, String text) {
      this(label, text, false);
    }
  }
}
