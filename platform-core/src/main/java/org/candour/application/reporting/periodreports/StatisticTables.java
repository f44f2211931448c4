package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.ActionGroups;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.figures.PolicyWords;
import org.candour.application.reporting.periodreports.ReportTable.Layout;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.rule.Plural;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;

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
            .count("Open at the end", open);

    Optional<String> elsewhere = figures.ledElsewhere();
    int passed = figures.count(Measure.PASSED_ON);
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
            + (passed == 0
                ? ""
                : ". We passed " + Plural.count(passed, "case") + " to another area")
            + elsewhere.map(work -> ". This leaves out " + work).orElse(""),
        elsewhere.isEmpty() && received.isEmpty() && closed.isEmpty() && open.isEmpty()
            ? Layout.OMITTED
            : Layout.SENTENCE);
  }

  ReportTable decisions() {
    List<CountedRow> decided = figures.rows(Measure.DECISIONS);
    TableDraft table =
        table("decisions", "Decisions")
            .columns("Outcome", "Decisions")
            .ifEmpty("No decisions were made.");
    Function<CountedRow, String> outcome = row -> row.review().decision().orElseThrow().label();
    PolicyWords words = new PolicyWords(figures);
    Predicate<CountedRow> statutory = Set.copyOf(words.statutory())::contains;
    decided.stream()
        .sorted(
            Comparator.comparing((CountedRow row) -> !statutory.test(row)).thenComparing(outcome))
        .collect(Collectors.groupingBy(outcome, LinkedHashMap::new, Collectors.toList()))
        .forEach(table::count);
    table.emphasising((int) decided.stream().filter(statutory).map(outcome).distinct().count());
    long reviews = decided.stream().filter(statutory).count();
    if (table.size() == 1) {
      String result =
          reviews > 0
              ? Plural.choose(reviews, ", which ", ", and each ") + words.ledTo()
              : ". The outcome"
                  + Plural.choose(decided.size(), "", " of each")
                  + " was “"
                  + outcome.apply(decided.get(0))
                  + "”";
      return table.chart(words.held() + result, Layout.SENTENCE);
    }
    return table.chart(
        words.held() + (reviews == 0 ? "" : ", and " + reviews + " " + words.ledTo()),
        Layout.STANDARD);
  }

  ReportTable timeliness() {
    if (figures.rows(Measure.DECISIONS).stream().anyMatch(row -> row.review().limit().isEmpty())) {
      draft.gap(
          section,
          "Some decisions have no time limit in the policy, so their timeliness is not counted.");
    }

    TableDraft table =
        table("timeliness", "Timeliness of reviews that have a time limit")
            .columns("Against the first time limit", "Reviews");
    PolicyWords words = new PolicyWords(figures);
    List<String> sentences = new ArrayList<>();
    List<PolicyWords.Share> shares = words.timeliness();
    for (PolicyWords.Share share : shares) {
      sentences.add(share.sentence());
      String type = shares.size() == 1 ? "" : share.type() + ": ";
      figures
          .ofTypeNamed(share.type())
          .timeliness()
          .forEach((result, rows) -> table.count(type + result, rows));
    }
    if (shares.isEmpty() && figures.count(Measure.DECISIONS) > 0) {
      sentences.add("We could not measure whether decisions were on time");
    }
    if (!shares.isEmpty()
        && !reviewsOf(words.measured()).equals(reviewsOf(figures.rows(Measure.DECISIONS)))) {
      sentences.add(
          "This counts each time limit that was met or missed in the period, whether or not the decision was made in the period");
    }
    words.overdueSentence().ifPresent(sentences::add);

    if (sentences.isEmpty()) {
      table.ifEmpty("No time limit was met or missed.");
    }
    return table.chart(String.join(". ", sentences), Layout.SENTENCE);
  }

  private static Set<ReviewSummary> reviewsOf(List<CountedRow> rows) {
    return rows.stream().map(CountedRow::review).collect(Collectors.toSet());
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
          .count("Overdue at the end", actions.overdue())
          .count(Measure.ACTIONS_NOT_COMPLETED.label(), actions.dropped());
    }
    return table.chart("", Layout.OMITTED);
  }

  ReportTable actionsByAgency() {
    ActionGroups actions = figures.actions();
    TableDraft table =
        table("by agency", "Actions by agency")
            .columns(
                "Agency",
                "Completed",
                "In progress",
                "Overdue",
                Measure.ACTIONS_NOT_COMPLETED.label(),
                "Total")
            .ifEmpty("No agency had an action.");
    for (String owner : draft.byOwner(actions.all()).keySet()) {
      addActions(table, owner, actions.filter(row -> draft.owner(row).equals(owner)));
    }
    if (table.size() > 0) {
      addActions(table, "All agencies", actions);
    }
    return table.figures(
        "We completed "
            + Headlines.share(actions.completed().size(), actions.all().size(), "action")
            + Headlines.dropped(actions.dropped().size()),
        Layout.TOTALLED);
  }

  private static void addActions(TableDraft table, String owner, ActionGroups actions) {
    table.line(
        actions.all(),
        owner,
        String.valueOf(actions.completed().size()),
        String.valueOf(actions.inProgress().size()),
        String.valueOf(actions.overdue().size()),
        String.valueOf(actions.dropped().size()),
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
