package org.candour.application.reporting.periodreports;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.figures.PolicyWords;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.reports.PeriodReportStatus;
import org.candour.engine.reports.ReportSignOff;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;

/** Builds a section's lists of actions. Those that cannot be quoted are still accounted for. */
record ActionLists(
    DraftContext draft, PeriodReportTemplate.Section section, Figures figures, boolean forBoard) {
  /** Whether a report stays with a board, so that it quotes actions as the board paper does. */
  static boolean isForBoard(ReviewType type) {
    return PeriodReportTemplate.of(type).orElseThrow().months() != ReportPeriod.YEAR
        && ReportSignOff.publishing(type).findAny().isEmpty();
  }

  /** Counts the actions completed in the period. The panels of published reviews give examples. */
  ReportTable completed() {
    List<CountedRow> rows = figures.rows(Measure.ACTIONS_COMPLETED);
    List<CountedRow> dropped = figures.rows(Measure.ACTIONS_NOT_COMPLETED);
    if (forBoard) {
      boolean partOfTotal = rows.size() < draft.figures.count(Measure.ACTIONS_COMPLETED);
      return list(
          table("action taken", "Actions completed", "Completed"),
          rows,
          row -> ReportPeriod.monthOf(row.day()),
          "We completed "
              + Headlines.count(rows.size(), "action")
              + (partOfTotal ? " from this work" : "")
              + Headlines.dropped(dropped.size()));
    }
    String headline =
        "We completed "
            + bySource(rows)
            + (dropped.isEmpty() ? "" : ". We dropped " + bySource(dropped));
    TableDraft table =
        new TableDraft(draft, section, "action taken", "Actions completed")
            .columns("Progress", "Actions")
            .ifEmpty("We completed no actions.");
    if (!rows.isEmpty() || !dropped.isEmpty()) {
      table
          .count(Measure.ACTIONS_COMPLETED.label(), rows)
          .count(Measure.ACTIONS_NOT_COMPLETED.label(), dropped);
    }
    if (rows.stream().anyMatch(row -> !draft.period.contains(row.review().published()))) {
      draft.gap(
          section,
          "Completed actions are quoted only with a review that is published in the period. Summarise the others in the section’s text.");
    }
    return table.figures(headline, ReportTable.Layout.SENTENCE);
  }

  /**
   * A section covers types of referral, whatever they led to, but its heading may name only the
   * statutory review. So the sentence says which actions came from such a review.
   */
  private String bySource(List<CountedRow> actions) {
    List<CountedRow> statutory =
        CountedRow.matching(actions, row -> figures.fullReviews().isUnderStatute(row.review()));
    int others = actions.size() - statutory.size();
    if (statutory.isEmpty()) {
      return Headlines.count(others, "action")
          + (others == 0 ? "" : " from work other than statutory reviews");
    }
    return Plural.count(statutory.size(), "action")
        + " from "
        + PolicyWords.kindOfStatutory(statutory)
        + (others == 0 ? "" : ", and " + others + " from other work");
  }

  ReportTable overdue() {
    return open(Measure.ACTIONS_OVERDUE, "overdue actions", "overdue", "Was due");
  }

  ReportTable intended() {
    return open(Measure.ACTIONS_OPEN, "intended actions", "in progress", "Due");
  }

  /** Only a board is given a list, because few open actions can be quoted in public. */
  private ReportTable open(Measure measure, String name, String state, String lastColumn) {
    List<CountedRow> rows = figures.rows(measure);
    String headline =
        Headlines.onDay(draft.asAt()) + Headlines.were(rows.size(), "action") + " " + state;
    TableDraft table = table(name, "Actions " + state + " at the end of the period", lastColumn);
    if (forBoard) {
      return list(table, rows, ActionLists::due, headline);
    }
    if (!rows.isEmpty()) {
      table.count(measure.label(), rows);
    }
    return table
        .columns("Progress", "Actions")
        .ifEmpty(headline + ".")
        .figures(headline, ReportTable.Layout.SENTENCE);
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
      }
    }

    int unquoted = rows.size() - table.size();
    if (unquoted > 0) {
      draft.gap(
          section,
          forBoard
              ? "Actions that you cannot open, or that may identify a person, are counted but not quoted. The business unit may be able to send a fuller report."
              : "Actions from unpublished work are counted but not quoted. Summarise them in the section’s text.");
      table.note(
          Plural.count(unquoted, "action is", "actions are") + " confidential, and so not listed.");
    }
    return table.list(headline, ReportTable.Layout.STANDARD);
  }

  /** A policy clears the actions of a type of matter by naming it in the report. */
  private Optional<String> quote(CountedRow row) {
    if (forBoard && draft.today.canOpen(row.review())) {
      return draft.quotations.actionForBoard(row.review(), row.action().orElseThrow().id());
    }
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
