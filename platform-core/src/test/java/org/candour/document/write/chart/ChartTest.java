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

  @Test
  void bars_are_proportional_and_their_labels_are_escaped() {
    String svg =
        chart(
                new StackedBars(
                    List.of(new LegendEntry("Overdue", Tone.RED)),
                    List.of(
                        new StackedBars.Bar("<b>", "", List.of(new StackedBars.Part(0, 8, "8"))),
                        new StackedBars.Bar("B", "", List.of(new StackedBars.Part(0, 4, "4")))),
                    StackedBars.Scale.COUNTS,
                    ""))
            .toSvg()
            .orElseThrow();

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
    String html =
        chart(
                new StackedBars(
                    List.of(new LegendEntry("Overdue", Tone.RED)),
                    List.of(
                        new StackedBars.Bar(
                            "Thames Valley Police",
                            "",
                            List.of(new StackedBars.Part(0, 16, "16")))),
                    StackedBars.Scale.COUNTS,
                    ""))
            .toHtml()
            .orElseThrow();

    assertThat(html.substring(0, html.lastIndexOf("<svg"))).contains(">Thames Valley Police<");
    assertThat(html.substring(html.lastIndexOf("<svg")))
        .contains(">Thames Valley<", ">Police<", ">16<");
  }

  @Test
  void a_share_that_is_wholly_withheld_has_no_bar() {
    StackedBars.Bar withheld = new StackedBars.Bar("A", "", List.of(StackedBars.Part.withheld(0)));
    StackedBars.Bar empty = new StackedBars.Bar("A", "", List.of());

    assertThat(shares(withheld)).contains("* Not drawn");
    assertThat(shares(withheld).split("<rect", -1)).hasSameSizeAs(shares(empty).split("<rect", -1));
  }

  private static String shares(StackedBars.Bar bar) {
    List<LegendEntry> legend = List.of(new LegendEntry("On time", Tone.SKY));
    return chart(new StackedBars(legend, List.of(bar), StackedBars.Scale.SHARES, ""))
        .toSvg()
        .orElseThrow();
  }
}
