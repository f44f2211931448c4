package org.candour.application.reporting.board;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.ActionGroups;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Measure;
import org.candour.document.write.chart.Chart;
import org.candour.domain.body.Register;
import org.candour.domain.rule.Plural;

/** Tabulates, for the API, each agency's overdue, open and completed actions. */
record ActionChart(Register register, Figures figures) {

  private static final String TOPIC = "Actions by agency";
  private static final String OTHERS = "Other agencies";
  private static final int MAX_AGENCIES = 7;

  Chart chart() {
    ActionGroups actions = figures.actions();
    if (actions.all().isEmpty()) {
      return Chart.empty(
          TOPIC, "No actions were open or completed in " + figures.period().label(), "");
    }
    Map<String, ActionGroups> byAgency = byAgency(actions);
    List<List<String>> rows = new ArrayList<>();
    byAgency.forEach(
        (agency, own) ->
            rows.add(
                Stream.concat(
                        Stream.of(agency),
                        own.groups().stream().map(group -> String.valueOf(group.size())))
                    .toList()));
    boolean imported =
        actions.all().stream().anyMatch(row -> row.action().orElseThrow().imported());
    return new Chart(
        TOPIC,
        headline(actions, byAgency),
        Optional.empty(),
        Stream.concat(Stream.of("Agency"), ActionGroups.LABELS.stream()).toList(),
        rows,
        Measure.ACTIONS_OVERDUE.definition()
            + " "
            + Measure.ACTIONS_COMPLETED.definition()
            + (imported ? " Imported actions have the status that they were imported with." : ""));
  }

  /** Returns the agencies with the most overdue actions first, and then the rest together. */
  private Map<String, ActionGroups> byAgency(ActionGroups actions) {
    Map<String, ActionGroups> groups = new LinkedHashMap<>();
    actions.all().stream()
        .map(this::agency)
        .filter(name -> !name.equals(OTHERS))
        .distinct()
        .sorted()
        .map(name -> Map.entry(name, actions.filter(row -> agency(row).equals(name))))
        .sorted(
            Map.Entry.comparingByValue(
                Comparator.comparingInt((ActionGroups own) -> -own.overdue().size())
                    .thenComparingInt(own -> -own.all().size())))
        .limit(MAX_AGENCIES)
        .forEachOrdered(agency -> groups.put(agency.getKey(), agency.getValue()));
    ActionGroups rest = actions.filter(row -> !groups.containsKey(agency(row)));
    if (!rest.all().isEmpty()) {
      groups.put(OTHERS, rest);
    }
    return groups;
  }

  private String agency(CountedRow row) {
    String id = row.action().orElseThrow().agency();
    return id.isEmpty() ? OTHERS : register.agencyName(id);
  }

  private static String headline(ActionGroups actions, Map<String, ActionGroups> byAgency) {
    int overdue = actions.overdue().size();
    int total = actions.all().size();
    if (overdue == 0) {
      int completed = actions.completed().size();
      return "No actions are overdue, and %s of %s %s completed"
          .formatted(completed, total, Plural.choose(completed, "is", "are"));
    }
    Map.Entry<String, ActionGroups> first = byAgency.entrySet().iterator().next();
    int maximum = first.getValue().overdue().size();
    if (2 * maximum > overdue && !first.getKey().equals(OTHERS)) {
      String share = maximum == overdue ? "all " : maximum + " of the ";
      return first.getKey()
          + " owns "
          + Plural.choose(overdue, "the only overdue action", share + overdue + " overdue actions");
    }
    return "%s of %s %s overdue"
        .formatted(overdue, Plural.count(total, "action"), Plural.choose(overdue, "is", "are"));
  }
}
