package org.candour.document.pdf;

import java.util.List;
import org.candour.document.drawing.Drawing;

/**
 * A block of content in a paper that the service generates. The web page and the printed document
 * are built from the same passages, so they always agree.
 */
public sealed interface Passage {
  /** Returns how many locations in it have their own page number. */
  default int anchorCount() {
    return 1;
  }

  /** A paragraph. */
  record Words(String text) implements Passage {}

  record Heading(String text) implements Passage {}

  /** A bulleted list. */
  record Points(List<String> texts) implements Passage {
    public Points {
      texts = List.copyOf(texts);
    }
  }

  /** A question and its answer. */
  record Answer(String question, String text) implements Passage {}

  /** A drawing, whose description is its alternative text. It is shrunk to fit an A4 page. */
  record Picture(Drawing drawing) implements Passage {
    private static final double MAX_WIDTH = 170;
    private static final double MAX_HEIGHT = 200;
    private static final double MILLIMETRES_PER_PIXEL = 0.22;

    double widthInMillimetres() {
      return drawing.width() * scale();
    }

    double heightInMillimetres() {
      return drawing.height() * scale();
    }

    private double scale() {
      return Math.min(
          MILLIMETRES_PER_PIXEL,
          Math.min(MAX_WIDTH / drawing.width(), MAX_HEIGHT / drawing.height()));
    }
  }

  /** A table. Each row has its own page number. */
  record Table(String name, List<String> heads, List<List<String>> rows) implements Passage {
    public Table {
      heads = List.copyOf(heads);
      rows = rows.stream().map(List::copyOf).toList();
    }

    @Override
    public int anchorCount() {
      return rows.size();
    }
  }
}
