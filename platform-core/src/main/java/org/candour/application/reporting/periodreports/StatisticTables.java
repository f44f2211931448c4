package org.candour.application.reporting.periodreports;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.ActionGroups;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.periodreports.ReportTable.Layout;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.rule.Plural;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewConcepts;

/** Builds a section's counts of the partnership's work, none of which is ever withheld. */
record StatisticTables(DraftContext draft, PeriodReportTemplate.Section section, Figures figures) {

  /** Counts what was referred, what ended and what was open, which add up with last year's. */
  ReportTable referrals() {
    if (draft.figures.reviews().stream()
        .noneMatch(review -> review.received().isBefore(draft.period.first()))) {
      draft.gap(
          section,
          "No reviews from before this period are recorded. If there were any, import them so that the figures are complete.");
    }
    List<CountedRow> received = figures.rows(Measure.REFERRALS);
    List<CountedRow> closed = figures.rows(Measure.CLOSED);
    List<CountedRow> open = figures.rows(Measure.OPEN);
    TableDraft table =
        table("referrals", "Referrals")
            .columns("Stage", "Reviews")
            .count("Received", received)
            .count("Closed", closed)
            .count("Open at the end", open)
            .defining(Measure.REFERRALS, Measure.CLOSED);
    people(received).ifPresent(table::note);
    Optional<String> elsewhere = figures.ledElsewhere();
    long carried =
        Stream.concat(closed.stream(), open.stream())
            .filter(row -> row.review().received().isBefore(draft.period.first()))
            .count();
    return table.figures(
        (carried == 0
                ? ""
                : "We began the period with " + Plural.count(carried, "open referral") + ". ")
            + "We received "
            + Headlines.count(received.size(), "referral")
            + (closed.isEmpty() ? "" : " and closed " + closed.size())
            + (open.isEmpty()
                ? ""
                : ". "
                    + Headlines.onDay(draft.asAt())
                    + Headlines.were(open.size(), "referral")
                    + " still open")
            + elsewhere.map(work -> ". This leaves out " + work).orElse(""),
        elsewhere.isEmpty() && received.isEmpty() && closed.isEmpty() && open.isEmpty()
            ? Layout.OMITTED
            : Layout.SENTENCE);
  }

  private static Optional<String> people(List<CountedRow> received) {
    Map<String, Integer> byCase = new HashMap<>();
    received.forEach(row -> byCase.put(row.review().subject(), 1 + row.review().furtherSubjects()));
    int people = byCase.values().stream().mapToInt(Integer::intValue).sum();
    return people == byCase.size()
        ? Optional.empty()
        : Optional.of(
            Plural.count(received.size(), "review received is", "reviews received are")
                + " about "
                + people
                + " people.");
  }

  ReportTable decisions() {
    List<CountedRow> decided = figures.rows(Measure.DECISIONS);
    TableDraft table =
        table("decisions", "Decisions")
            .columns("Outcome", "Decisions")
            .defining(Measure.DECISIONS)
            .ifEmpty("No decisions were made.");
    Function<CountedRow, String> outcome = row -> row.review().decision().orElseThrow().label();
    Predicate<CountedRow> statutory =
        row ->
            row.review().decision().orElseThrow().concepts().stream()
                .anyMatch(ReviewConcepts.STATUTORY_OUTCOMES::contains);
    decided.stream()
        .sorted(
            Comparator.comparing((CountedRow row) -> !statutory.test(row)).thenComparing(outcome))
        .collect(Collectors.groupingBy(outcome, LinkedHashMap::new, Collectors.toList()))
        .forEach(table::count);
    table.emphasising((int) decided.stream().filter(statutory).map(outcome).distinct().count());
    long reviews = decided.stream().filter(statutory).count();
    String led =
        Plural.choose(decided.size(), ", which", ", and " + reviews) + " led to a statutory review";
    return table.chart(
        "We made " + Plural.count(decided.size(), "decision") + (reviews == 0 ? "" : led),
        Layout.STANDARD);
  }

  ReportTable timeliness() {
    if (figures.rows(Measure.DECISIONS).stream().anyMatch(row -> row.review().limit().isEmpty())) {
      draft.gap(
          section,
          "Some decisions have no time limit in the policy, so their timeliness is not counted.");
    }
    List<CountedRow> onTime = figures.rows(Measure.ON_TIME);
    List<CountedRow> late = figures.rows(Measure.LATE);
    int total = onTime.size() + late.size();
    TableDraft table =
        table("timeliness", "Timeliness of reviews that have a time limit")
            .columns("First time limit", "Reviews")
            .defining(Measure.ON_TIME);
    String caveat = figures.timelinessCaveat();
    if (caveat.isEmpty()) {
      table.ifEmpty("No review with a time limit reached its first milestone.");
    } else {
      table.note(caveat);
    }
    if (total == 0) {
      return table.chart("We could not measure whether decisions were on time", Layout.SENTENCE);
    }
    table.count("Within the limit", onTime).count("After the limit", late);
    return table.chart(
        "We considered "
            + Plural.count(onTime.size(), "referral")
            + " on time, and "
            + (late.isEmpty()
                ? "none was"
                : late.size() + Plural.choose(late.size(), " was", " were"))
            + " late",
        Layout.SENTENCE);
  }

  ReportTable actions() {
    ActionGroups actions = figures.actions();
    TableDraft table =
        table("actions", "Actions")
            .columns("Progress", "Actions")
            .ifEmpty("No actions were open or completed.");
    if (!actions.all().isEmpty()) {
      table
          .count("Completed in the period", actions.completed())
          .count("In progress at the end", actions.inProgress())
          .count("Overdue at the end", actions.overdue());
    }
    return table.chart("", Layout.OMITTED);
  }

  ReportTable actionsByAgency() {
    ActionGroups actions = figures.actions();
    TableDraft table =
        table("by agency", "Actions by agency")
            .columns("Agency", "Completed", "In progress", "Overdue", "Total")
            .defining(Measure.ACTIONS_COMPLETED)
            .ifEmpty("No agency had an action.");
    for (String owner : draft.byOwner(actions.all()).keySet()) {
      addActions(table, owner, actions.filter(row -> draft.owner(row).equals(owner)));
    }
    if (table.size() > 0) {
      addActions(table, "All agencies", actions);
    }
    return table.figures(
        "We completed "
            + Headlines.share(actions.completed().size(), actions.all().size(), "action"),
        Layout.TOTALLED);
  }

  private static void addActions(TableDraft table, String owner, ActionGroups actions) {
    table.line(
        actions.all(),
        owner,
        String.valueOf(actions.completed().size()),
        String.valueOf(actions.inProgress().size()),
        String.valueOf(actions.overdue().size()),
        String.valueOf(actions.all().size()));
  }

  ReportTable impact() {
    int checked = figures.count(Measure.IMPACT_CHECKED);
    if (figures.rows(Measure.ACTIONS_COMPLETED).stream()
        .anyMatch(row -> row.action().flatMap(ActionSummary::effect).isEmpty())) {
      draft.gap(
          section, "Some completed actions had no check of their impact by the end of the period.");
    } else if (checked == 0) {
      draft.gap(section, "No action’s impact was checked in this period.");
    }
    TableDraft table =
        table("impact", "Impact of completed actions")
            .columns("Result of the check", "Actions")
            .emphasising(1)
            .defining(Measure.IMPACT_CHECKED)
            .ifEmpty("No impact checks were made.");
    if (checked > 0) {
      Stream.of(ActionPlanEvent.ImpactChecked.Result.values())
          .forEach(result -> table.count(result.label(), withResult(figures, result)));
    }
    int improved = withResult(figures, ActionPlanEvent.ImpactChecked.Result.IMPROVED).size();
    return table.chart(
        "Practice had improved for " + Headlines.share(improved, checked, "action") + " we checked",
        Layout.STANDARD);
  }

  static List<CountedRow> withResult(Figures figures, ActionPlanEvent.ImpactChecked.Result result) {
    return CountedRow.matching(
        figures.rows(Measure.IMPACT_CHECKED),
        row -> row.action().flatMap(ActionSummary::effect).orElseThrow().result() == result);
  }

  private TableDraft table(String name, String title) {
    return new TableDraft(draft, section, name, title);
  }
}
