package org.candour.document.write.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.candour.document.write.pdf.Passage;
import org.junit.jupiter.api.Test;

class ChartTest {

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
    return chart(new StackedBars(legend, List.of(bars), StackedBars.Scale.COUNTS, ""));
  }

  private static StackedBars.Bar bar(String label, int count) {
    return new StackedBars.Bar(label, "", List.of(new StackedBars.Part(0, count, "" + count)));
  }

  @Test
  void bars_are_proportional_and_their_labels_are_escaped() {
    String svg = counts(bar("<b>", 8), bar("B", 4)).toSvg().orElseThrow();

    assertThat(svg)
        .contains("width=\"90.50%\"", "width=\"45.25%\"", "&lt;b&gt;")
        .doesNotContain("style");
  }

  @Test
  void late_dots_differ_in_shape_and_a_tall_stack_is_numbered() {
    List<DotPlot.Dot> dots = new ArrayList<>(Collections.nCopies(37, new DotPlot.Dot(14, false)));
    dots.add(new DotPlot.Dot(400, true));
    Chart chart =
        chart(
            new DotPlot(
                List.of(new DotPlot.Lane("", "", OptionalInt.of(15), "Limit", dots)), "Days"));

    assertThat(chart.toSvg().orElseThrow()).containsOnlyOnce("<path").contains("<circle", ">37<");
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
  void a_page_also_has_a_drawing_whose_labels_fit_a_phone() {
    String html = counts(bar("Thames Valley Police", 16)).toHtml().orElseThrow();

    assertThat(html.substring(0, html.lastIndexOf("<svg"))).contains(">Thames Valley Police<");
    assertThat(html.substring(html.lastIndexOf("<svg")))
        .contains(">Thames Valley<", ">Police<", ">16<");
  }
}
