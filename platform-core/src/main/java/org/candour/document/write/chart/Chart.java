package org.candour.document.write.chart;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.document.write.pdf.Passage;

/**
 * A chart with the table of its numbers. Pages and papers are built from the same chart, so they
 * agree.
 *
 * <p>To add one, choose a plot ({@link StackedBars} or {@link BarGrid}). {@code toHtml} gives a
 * wide and a narrow SVG for the {@code #chart} macro, and {@code toPassages} gives the same for PDF
 * and Word.
 *
 * @param topic what it is about, such as "Actions by agency"
 * @param headline its finding, as a sentence. It is also the picture's text alternative
 * @param plot empty if there is nothing to draw
 * @param columns the table's column headings
 * @param rows the table's rows, each starting with its heading
 * @param note shown below the picture, or empty text
 */
public record Chart(
    String topic,
    String headline,
    Optional<Plot> plot,
    List<String> columns,
    List<List<String>> rows,
    String note) {

  /** Replaces a withheld number in a picture. */
  public static final String WITHHELD_MARK = "*";

  public Chart {
    columns = List.copyOf(columns);
    rows = rows.stream().map(List::copyOf).toList();
  }

  /** Creates a chart that has only a statement, such as "No reviews in 2026". */
  public static Chart empty(String topic, String headline, String note) {
    return new Chart(topic, headline, Optional.empty(), List.of(), List.of(), note);
  }

  /** Returns an {@code svg} element without styles or scripts, in which all text is escaped. */
  public Optional<String> toSvg() {
    return plot.map(shown -> ChartSvgWriter.write(layOut(shown, false), description()));
  }

  /** Returns a wide and a narrow drawing, of which the stylesheet shows the one that fits. */
  public Optional<String> toHtml() {
    return plot.map(
        shown ->
            "<div class=\"cd-drawings\">"
                + ChartSvgWriter.write(layOut(shown, false), description())
                + ChartSvgWriter.write(layOut(shown, true), description())
                + "</div>");
  }

  /** Returns the headline, the picture or else the table, and the note, for a PDF or Word paper. */
  public List<Passage> toPassages() {
    List<Passage> passages = new ArrayList<>();
    passages.add(new Passage.Words(headline + "."));
    toPicture()
        .or(
            () ->
                rows.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Passage.Table(topic, columns, rows)))
        .ifPresent(passages::add);
    if (!note.isEmpty()) {
      passages.add(new Passage.Note(note));
    }
    return passages;
  }

  /** Returns a copy that a paper prints as its table. */
  public Chart withoutPlot() {
    return new Chart(topic, headline, Optional.empty(), columns, rows, note);
  }

  /** Returns the picture, with its legend, for a PDF or Word paper. */
  public Optional<Passage> toPicture() {
    return plot.map(
        shown ->
            new Passage.Picture(
                ChartPictureWriter.write(layOut(shown, false), shown.legend(), numbersAsText())));
  }

  /** No table follows a picture in a paper, so its text alternative has the numbers. */
  private String numbersAsText() {
    StringBuilder text = new StringBuilder(topic + ". " + headline + ".");
    for (List<String> row : rows) {
      text.append(
          IntStream.range(1, Math.min(row.size(), columns.size()))
              .mapToObj(column -> columns.get(column) + " " + row.get(column))
              .collect(Collectors.joining(", ", " " + row.get(0) + ": ", ".")));
    }
    return text.toString();
  }

  private String description() {
    return topic + ". " + headline + ". The table that follows has the numbers.";
  }

  private static Canvas layOut(Plot plot, boolean narrow) {
    Canvas canvas = new Canvas(narrow);
    if (plot instanceof StackedBars bars) {
      BarLayout.paint(bars, canvas);
    } else {
      BarLayout.paint((BarGrid) plot, canvas);
    }
    return canvas;
  }
}
