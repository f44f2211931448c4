package org.candour.application.assurance.scrutiny;

import java.util.List;

/** A headed part of a worksheet or report. */
public record Section(String heading, List<Line> lines) {

  public Section {
    lines = List.copyOf(lines);
  }

  /** A paragraph. Its label may be empty. */
  public record Line(String label, String text) {}

  static Section of(String heading, List<Line> lines, String ifEmpty) {
    return new Section(heading, lines.isEmpty() ? List.of(new Line("", ifEmpty)) : lines);
  }
}
