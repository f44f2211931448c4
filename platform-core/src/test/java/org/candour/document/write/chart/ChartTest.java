package org.candour.document.write.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.candour.document.write.pdf.Passage;
import org.junit.jupiter.api.Test;

class ChartTest {
  private static final Pattern LABEL_LINE =
      Pattern.compile("<text x=\"0.00%\" y=\"(\\d+)\"[^>]*>([^<]*)<");

  private static Chart chart(Plot plot) {
    return new Chart(
        "Topic",
        "A finding",
        Optional.of(plot),
        List.of("Agency", "Actions"),
        List.of(List.of("Police", "8")),
        "");
  }

  private static Chart counts(StackedBars.Bar... bars) {
    List<LegendEntry> legend = List.of(new LegendEntry("Overdue", Tone.RED));
    return chart(new StackedBars(legend, List.of(bars), ""));
  }

  private static StackedBars.Bar bar(String label, int count) {
    return new StackedBars.Bar(label, "", List.of(new StackedBars.Part(0, count, "" + count)));
  }

  @Test
  void bars_fill_the_width_and_their_labels_are_escaped() {
    String svg = counts(bar("<b>", 8), bar("B", 4)).toSvg().orElseThrow();

    assertThat(svg).contains("width=\"90.50%\"", "&lt;b&gt;").doesNotContain("style");
  }

  @Test
  void a_paper_has_the_headline_the_picture_and_the_table() {
    Chart chart =
        chart(
            new BarGrid(
                List.of("2025", "2026"),
                List.of(
                    new BarGrid.Line(
                        "Recording", List.of(OptionalLong.empty(), OptionalLong.of(6)), true))));

    assertThat(chart.toPassages())
        .hasExactlyElementsOfTypes(Passage.Words.class, Passage.Picture.class);
    assertThat(chart.toSvg().orElseThrow()).containsOnlyOnce("<rect").contains(">*<");
  }

  @Test
  void a_long_label_takes_more_lines_and_loses_no_letter() {
    String label = "Northamptonshire-and-Peterborough Integrated Care Board";
    String detail = "Safeguarding Adult Review, 2 still overdue";
    List<StackedBars.Part> parts = List.of(new StackedBars.Part(0, 1, ""));
    BarGrid.Line line = new BarGrid.Line(label + detail, List.of(OptionalLong.empty()), false);
    Chart stacked =
        counts(
            new StackedBars.Bar(label, detail, parts), new StackedBars.Bar(label, detail, parts));

    for (Chart chart : List.of(stacked, chart(new BarGrid(List.of("2026"), List.of(line, line))))) {
      String html = chart.toHtml().orElseThrow();
      for (String svg : html.substring(html.indexOf("<svg")).split("(?<=</svg>)(?=<svg)", -1)) {
        List<MatchResult> lines = LABEL_LINE.matcher(svg).results().toList();
        assertThat(lines.stream().map(found -> found.group(2)).collect(Collectors.joining()))
            .isEqualToIgnoringWhitespace((label + detail).repeat(2));
        for (int next = 1; next < lines.size(); next++) {
          assertThat(Integer.parseInt(lines.get(next).group(1)))
              .isGreaterThanOrEqualTo(
                  Integer.parseInt(lines.get(next - 1).group(1)) + Canvas.LINE_HEIGHT);
        }
      }
    }
  }

  @Test
  void a_page_also_has_a_drawing_whose_labels_fit_a_phone() {
    String html = counts(bar("Thames Valley Police", 16)).toHtml().orElseThrow();

    assertThat(html.substring(0, html.lastIndexOf("<svg"))).contains(">Thames Valley Police<");
    assertThat(html.substring(html.lastIndexOf("<svg")))
        .contains(">Thames Valley<", ">Police<", ">16<");
  }
}
