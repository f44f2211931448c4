package org.candour.application.reporting.board;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.ActionGroups;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Counting;
import org.candour.application.reporting.figures.Viewpoint;
import org.candour.application.reporting.smallnumbers.Count;
import org.candour.document.chart.Chart;
import org.candour.document.chart.LegendEntry;
import org.candour.document.chart.StackedBars;
import org.candour.document.chart.Tone;
import org.candour.domain.body.Register;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.ReportPeriod;

/** Charts each agency's overdue, open and completed actions. */
record ActionChart(Register register, Viewpoint viewpoint, ReportPeriod year) {

  private static final String TOPIC = "Actions by agency";
  private static final String OTHERS = "Other agencies";
  private static final int MAX_AGENCIES = 7;
  private static final List<Tone> TONES = List.of(Tone.RED, Tone.SKY, Tone.NAVY);

  Chart chart() {
    ActionGroups all = ActionGroups.of(viewpoint.rows(), year, viewpoint.summaries().day());
    OwnRows own = rowsToCount(all);
    ActionGroups actions = all.filter(own::includes);
    if (actions.all().isEmpty()) {
      return Chart.empty(
          TOPIC,
          all.all().isEmpty()
              ? "No actions were open or completed in " + year.label()
              : "There are too few actions to show",
          own.note());
    }
    Counting counting = own.counting();
    Map<String, ActionGroups> byAgency = byAgency(actions, counting);
    List<String> agencies = List.copyOf(byAgency.keySet());
    List<List<Count>> counts =
        counting.table(byAgency.values().stream().map(ActionGroups::groups).toList());
    if (!showsAny(counts)) {
      agencies = List.of("All agencies");
      counts = List.of(counting.breakdown(actions.groups()));
    }
    List<StackedBars.Bar> bars = new ArrayList<>();
    List<List<String>> rows = new ArrayList<>();
    for (int row = 0; row < agencies.size(); row++) {
      List<Count> cells = counts.get(row);
      bars.add(
          new StackedBars.Bar(
              agencies.get(row),
              "",
              IntStream.range(0, cells.size())
                  .mapToObj(series -> cells.get(series).toPart(series))
                  .toList()));
      rows.add(
          Stream.concat(Stream.of(agencies.get(row)), cells.stream().map(Count::text)).toList());
    }
    List<LegendEntry> legend =
        IntStream.range(0, TONES.size())
            .mapToObj(series -> new LegendEntry(ActionGroups.LABELS.get(series), TONES.get(series)))
            .toList();
    boolean anyShown = showsAny(counts);
    return new Chart(
        TOPIC,
        headline(actions, byAgency, counting) + own.qualifier(),
        anyShown
            ? Optional.of(new StackedBars(legend, bars, StackedBars.Scale.COUNTS, ""))
            : Optional.empty(),
        Stream.concat(Stream.of("Agency"), ActionGroups.LABELS.stream()).toList(),
        anyShown ? rows : List.of(),
        ("Completed actions are those of "
                + year.label()
                + ". "
                + (actions.all().stream().anyMatch(row -> row.action().orElseThrow().imported())
                    ? "Imported actions have the status that they were imported with. "
                    : "")
                + own.note())
            .strip());
  }

  /**
   * Withholding would blank most of a table by agency. A reader who may see most of the actions
   * gets those exactly instead, with the whole partnership's totals in the note.
   */
  private OwnRows rowsToCount(ActionGroups all) {
    OwnRows whole = OwnRows.of(viewpoint, all.all(), "action");
    long unopened = whole.counting().unopened();
    if (viewpoint.purpose() != Viewpoint.Purpose.READER
        || unopened == 0
        || 2 * unopened > all.all().size()) {
      return whole;
    }
    OwnRows own = OwnRows.onlyOwn(viewpoint, all.all(), "action");
    Count total = whole.counting().count(all.all());
    Count overdue = whole.counting().breakdown(all.groups()).get(0);
    if (total.withheld()) {
      return own;
    }
    String ending = overdue.withheld() ? "." : ", with " + overdue.text() + " overdue.";
    return new OwnRows(
        own.counting(),
        true,
        own.note() + " The whole partnership has " + total.withNoun("action") + ending);
  }

  /**
   * Unless numbers are exact, neither an agency's presence nor the order may hint at a small one.
   */
  private Map<String, ActionGroups> byAgency(ActionGroups actions, Counting counting) {
    Map<String, Long> totals =
        actions.all().stream()
            .collect(Collectors.groupingBy(this::agency, TreeMap::new, Collectors.counting()));
    Map<String, Long> overdue =
        actions.overdue().stream()
            .collect(Collectors.groupingBy(this::agency, Collectors.counting()));
    List<String> named =
        totals.keySet().stream()
            .filter(
                name ->
                    !name.equals(OTHERS)
                        && counting.disclosure().allowsStatisticOf(totals.getOrDefault(name, 0L)))
            .sorted(
                Comparator.comparingLong(
                        (String name) -> counting.isExact() ? -overdue.getOrDefault(name, 0L) : 0)
                    .thenComparingLong(name -> -totals.getOrDefault(name, 0L)))
            .limit(MAX_AGENCIES)
            .toList();
    Map<String, ActionGroups> groups = new LinkedHashMap<>();
    (counting.isExact() ? named.stream() : named.stream().sorted())
        .forEach(name -> groups.put(name, actions.filter(row -> agency(row).equals(name))));
    if (named.size() < totals.size()) {
      groups.put(OTHERS, actions.filter(row -> !named.contains(agency(row))));
    }
    return groups;
  }

  private static boolean showsAny(List<List<Count>> counts) {
    return counts.stream().flatMap(List::stream).anyMatch(count -> count.value().orElse(0) > 0);
  }

  private String agency(CountedRow row) {
    String id = row.action().orElseThrow().agency();
    return id.isEmpty() ? OTHERS : register.agencyName(id);
  }

  private static String headline(
      ActionGroups actions, Map<String, ActionGroups> byAgency, Counting counting) {
    int overdue = actions.overdue().size();
    Count total = counting.count(actions.all());
    Count shown = counting.breakdown(actions.groups()).get(0);
    if (shown.withheld() || total.withheld()) {
      return total.withheld()
          ? "The number of actions is withheld"
          : total.withNoun("action") + " are open or were completed";
    }
    if (overdue == 0) {
      return "No actions are overdue, and "
          + (counting.isExact()
              ? actions.completed().size() + " of " + total.text() + " are completed"
              : total.text() + " are open or completed");
    }
    Map.Entry<String, ActionGroups> first = byAgency.entrySet().iterator().next();
    int maximum = first.getValue().overdue().size();
    if (counting.isExact() && 2 * maximum > overdue && !first.getKey().equals(OTHERS)) {
      String share = maximum == overdue ? "all " : maximum + " of the ";
      return first.getKey()
          + " owns "
          + Plural.choose(overdue, "the only overdue action", share + overdue + " overdue actions");
    }
    return overdue
        + " of "
        + total.withNoun("action")
        + Plural.choose(overdue, " is", " are")
        + " overdue";
  }
}
