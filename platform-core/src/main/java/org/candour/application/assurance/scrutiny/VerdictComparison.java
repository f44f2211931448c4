package org.candour.application.assurance.scrutiny;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.document.write.chart.Chart;
import org.candour.document.write.chart.LegendEntry;
import org.candour.document.write.chart.StackedBars;
import org.candour.document.write.chart.Tone;
import org.candour.domain.rule.Plural;

/**
 * A board's own verdicts in a joint audit, beside one unnamed total.
 *
 * @param name the board's own partnership
 */
record VerdictComparison(String name, Verdicts own, Verdicts others) {
  private static final String OTHERS = "Other partnerships";
  private static final List<LegendEntry> LEGEND =
      List.of(
          new LegendEntry("Agree", Tone.NAVY),
          new LegendEntry("Partly agree", Tone.SKY),
          new LegendEntry("Disagree", Tone.RED));

  Chart chart() {
    return new Chart(
        "The auditor’s views",
        "In the other partnerships together, the auditor agreed with "
            + others.agree()
            + " of "
            + Plural.count(others.total(), "decision")
            + ", partly agreed with "
            + others.partly()
            + " and disagreed with "
            + others.disagree(),
        Optional.of(new StackedBars(LEGEND, List.of(bar(name, own), bar(OTHERS, others)), "")),
        Stream.concat(Stream.of("Partnership"), LEGEND.stream().map(LegendEntry::label)).toList(),
        List.of(row(name, own), row(OTHERS, others)),
        "Numbers are small, so interpret with care.");
  }

  private static List<Integer> counts(Verdicts verdicts) {
    return List.of(verdicts.agree(), verdicts.partly(), verdicts.disagree());
  }

  private static StackedBars.Bar bar(String label, Verdicts verdicts) {
    List<StackedBars.Part> parts = new ArrayList<>();
    for (int count : counts(verdicts)) {
      parts.add(new StackedBars.Part(parts.size(), count, Integer.toString(count)));
    }
    return new StackedBars.Bar(label, Plural.count(verdicts.total(), "case"), parts);
  }

  private static List<String> row(String label, Verdicts verdicts) {
    return Stream.concat(Stream.of(label), counts(verdicts).stream().map(String::valueOf)).toList();
  }
}
