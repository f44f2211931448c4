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

  /**
   * The title of a main part of a report, above its headings. Numbered ones are in the contents.
   */
  record Chapter(String text, boolean numbered) implements Passage {}

  /** The list of a report's numbered chapters, with their pages. */
  record Contents() implements Passage {}

  /** An opening paragraph, in larger type. */
  record Lead(String text) implements Passage {}

  /** Small print, such as how a figure is counted. */
  record Note(String text) implements Passage {}

  /** A paragraph whose first words are bold. Any space or comma between them is in {@code rest}. */
  record RunIn(String bold, String rest) implements Passage {}

  /** A row of headline figures. */
  record KeyFigures(List<Figure> figures) implements Passage {
    public KeyFigures {
      figures = List.copyOf(figures);
    }

    /** Such as "9 of 11" and "decisions were on time". */
    public record Figure(String value, String caption) {}
  }

  /** A shaded box of paragraphs and lists. Its title, and the detail beside that, may be empty. */
  record Panel(String title, String detail, List<Passage> passages) implements Passage {
    public Panel {
      passages = List.copyOf(passages);
    }
  }

  /** A bar chart whose labels and numbers are text, so that it needs no table beside it. */
  record Bars(String name, List<Bar> bars) implements Passage {
    public Bars {
      bars = List.copyOf(bars);
    }

    /** One bar, followed by {@code text}. A withheld number has no length. */
    public record Bar(String label, long length, String text, boolean emphasised) {}
  }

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

  /**
   * A table, whose last row is a total if it is {@code totalled}. Each row has its own page number.
   */
  record Table(String name, List<String> heads, List<List<String>> rows, boolean totalled)
      implements Passage {
    public Table(String name, List<String> heads, List<List<String>> rows) {
      this(name, heads, rows, false);
    }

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
