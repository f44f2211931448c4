package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Measure;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.reports.PeriodReportStatus;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;

/** Builds a section's lists of actions. Those that cannot be quoted are still accounted for. */
record ActionLists(DraftContext draft, PeriodReportTemplate.Section section, Figures figures) {

  /** Lists the actions completed in the period, whenever their review took place. */
  ReportTable completed() {
    List<CountedRow> rows = figures.rows(Measure.ACTIONS_COMPLETED);
    boolean partOfTotal =
        draft.isPublic() && rows.size() < draft.figures.count(Measure.ACTIONS_COMPLETED);
    return list(
        counting(
            table("action taken", "Actions completed", "Completed"), Measure.ACTIONS_COMPLETED),
        rows,
        row -> ReportPeriod.monthOf(row.day()),
        "We completed "
            + Headlines.count(rows.size(), "action")
            + (partOfTotal ? " from this work" : ""));
  }

  ReportTable overdue() {
    List<CountedRow> rows = figures.rows(Measure.ACTIONS_OVERDUE);
    return list(
        counting(
            table("overdue actions", "Actions overdue at the end of the period", "Was due"),
            Measure.ACTIONS_OVERDUE),
        rows,
        ActionLists::due,
        Headlines.onDay(draft.asAt()) + Headlines.were(rows.size(), "action") + " overdue");
  }

  ReportTable intended() {
    List<CountedRow> rows = figures.rows(Measure.ACTIONS_OPEN);
    return list(
        counting(
            table("intended actions", "Actions in progress at the end of the period", "Due"),
            Measure.ACTIONS_OPEN),
        rows,
        ActionLists::due,
        rows.isEmpty()
            ? "No actions were in progress"
            : Headlines.onDay(draft.asAt())
                + Headlines.were(rows.size(), "action")
                + " in progress");
  }

  /** Lists the actions agreed in the previous period, or added since to the report on it. */
  ReportTable earlier() {
    List<CountedRow> rows =
        CountedRow.matching(
            CountedRow.actions(figures.records(), action -> Optional.of(action.agreed())),
            row -> draft.period.previous().contains(row.day()) || isOfPreviousReport(row.review()));
    return list(
        table("earlier actions", "Actions from the previous period", "Progress"),
        rows,
        this::progress,
        "We agreed "
            + Headlines.count(rows.size(), "action")
            + " in "
            + draft.period.previous().label());
  }

  /** Defines the measure, and gives the section's scope if the overview would show more. */
  private TableDraft counting(TableDraft table, Measure measure) {
    table.defining(measure);
    int whole = draft.figures.count(measure);
    if (figures.count(measure) == whole) {
      return table;
    }
    List<String> types =
        section.counts().stream()
            .flatMap(type -> draft.request.caller().framework().pathway(type).stream())
            .map(ReviewType::name)
            .toList();
    return table.note(
        "This counts only actions from: "
            + String.join("; ", types)
            + ". The whole partnership had "
            + whole
            + ".");
  }

  private boolean isOfPreviousReport(ReviewSummary row) {
    if (row.kind() != ReviewSummary.Kind.MATTER) {
      return false;
    }
    LoadedCase matter = draft.load(row);
    return PeriodReportStatus.of(matter.assessment(), matter.journal().entries())
        .filter(report -> report.period().equals(draft.period.previous()))
        .isPresent();
  }

  private ReportTable list(
      TableDraft table,
      List<CountedRow> rows,
      Function<CountedRow, String> detail,
      String headline) {
    if (rows.isEmpty()) {
      table.ifEmpty(headline + ".");
    }
    List<CountedRow> unquoted = new ArrayList<>();
    for (CountedRow row : rows.stream().sorted(Comparator.comparing(CountedRow::day)).toList()) {
      Optional<String> text = quote(row);
      if (text.isPresent()) {
        ReviewLists.warnIfImported(draft, section, row.review());
        table.line(
            List.of(row),
            text.get(),
            draft.quotations.label(row.review()),
            draft.owner(row),
            detail.apply(row));
      } else {
        unquoted.add(row);
      }
    }
    draft
        .byOwner(unquoted)
        .forEach(
            (owner, group) ->
                table.line(
                    group,
                    Plural.count(group.size(), "confidential action"),
                    "Not published",
                    owner,
                    group.stream().map(detail).distinct().collect(Collectors.joining(", "))));
    if (!unquoted.isEmpty()) {
      draft.gap(
          section,
          "Actions from unpublished work are counted but not quoted. Summarise them in the section’s text.");
      table.note("An action’s wording is confidential until it is cleared for publication.");
    }
    return table.list(headline, ReportTable.Layout.STANDARD);
  }

  /** A policy clears the actions of a type of matter by naming it in the report. */
  private Optional<String> quote(CountedRow row) {
    return row.review().kind() == ReviewSummary.Kind.MATTER
            && !section.counts().contains(row.review().type())
        ? Optional.empty()
        : draft.quotations.action(row.review(), row.action().orElseThrow().id());
  }

  private static String due(CountedRow row) {
    return row.action().flatMap(ActionSummary::due).map(ReportPeriod::monthOf).orElse("Not set");
  }

  private String progress(CountedRow row) {
    ActionSummary action = row.action().orElseThrow();
    return action.isOverdue(draft.asAt())
        ? "Overdue since " + due(row)
        : action.status().label()
            + action.effect().map(effect -> ". " + effect.result().label()).orElse("");
  }

  private TableDraft table(String name, String title, String lastColumn) {
    return new TableDraft(draft, section, name, title)
        .columns("Action", "From", "Owner", lastColumn);
  }
}
