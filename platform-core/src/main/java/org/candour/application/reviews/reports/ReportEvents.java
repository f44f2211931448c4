package org.candour.application.reviews.reports;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.family.ChronologyEvent;
import org.candour.domain.form.Chronology;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.rule.Plural;
import org.candour.engine.reports.ReportBoxIds;
import org.candour.engine.reports.ReportStatus;

/**
 * The events that a report lists: all of a short chronology, or those that its author has ticked.
 *
 * @param all every recorded event, by id and in date order
 * @param choice the ids that were ticked, once a choice has been saved
 */
record ReportEvents(Map<String, ChronologyEvent> all, Optional<Set<String>> choice) {
  private static final int MOST_UNCHOSEN = 15;

  static ReportEvents of(ReviewRecord record, ReportTemplate template, ReportStatus status) {
    return new ReportEvents(
        record.events(template),
        Optional.ofNullable(status.answers().get(ReportBoxIds.EVENTS))
            .map(saved -> Set.copyOf(List.of(saved.asText().orElse("").split(" ", -1)))));
  }

  List<ChronologyEvent> printed() {
    return ticked().stream().map(all::get).toList();
  }

  /** Returns text such as "8 of 40 recorded events", if any is left out. */
  Optional<String> note() {
    int printed = ticked().size();
    if (printed == all.size()) {
      return Optional.empty();
    }
    String recorded = Plural.count(all.size(), "recorded event");
    return Optional.of(
        printed == 0
            ? "This report does not list the " + recorded + "."
            : printed + " of " + recorded);
  }

  Optional<ReportBox> box() {
    if (all.isEmpty() || !isChosen()) {
      return Optional.empty();
    }
    Map<String, String> labels = new LinkedHashMap<>();
    all.forEach(
        (id, event) ->
            labels.put(
                id,
                event.text(Chronology.DAY)
                    + ", "
                    + event.agencyName()
                    + ": "
                    + event.text(Chronology.EVENT)));
    return Optional.of(
        new ReportBox(
            ReportBoxIds.EVENTS,
            "Which events should the report list?",
            "It will say how many of the " + all.size() + " it lists.",
            String.join(" ", ticked()),
            "",
            Map.of(),
            labels));
  }

  private boolean isChosen() {
    return choice.isPresent() || all.size() > MOST_UNCHOSEN;
  }

  /** Until the author chooses, those that an agency marked as key are ticked. */
  private List<String> ticked() {
    return all.entrySet().stream()
        .filter(
            event ->
                !isChosen()
                    || choice
                        .map(ids -> ids.contains(event.getKey()))
                        .orElse(event.getValue().isKey()))
        .map(Map.Entry::getKey)
        .toList();
  }
}
