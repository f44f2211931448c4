package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.reporting.figures.ActionGroups;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.FullReviews;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.reports.PeriodReportStatus;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.RecommendationSummary;
import org.candour.engine.summary.ReviewSummary;

/**
 * Builds a section's lists of reviews, recommendations and actions. They are not statistics, so no
 * line is withheld for being one of few. They give months, not days, and no case references.
 */
record ReviewLists(DraftContext draft, PeriodReportTemplate.Section section, String id) {

  private static final String REVIEW = "Review";

  ReportTable concluded() {
    List<ReportTable.Line> lines = new ArrayList<>();
    for (CountedRow row : CountedRow.dated(statutory(), draft.period, FullReviews::concluded)) {
      ReviewSummary review = row.review();
      String label = draft.quotations.label(review);
      lines.add(
          draft.line(
              List.of(row),
              label + "\n" + kind(review),
              ReportPeriod.monthOf(row.day()),
              findings(review, label)));
    }
    return list(
        "Reviews concluded",
        List.of(REVIEW, "Concluded", "Findings"),
        lines,
        "No reviews were concluded.");
  }

  private String findings(ReviewSummary review, String label) {
    if (!draft.viewpoint.canOpen(review)) {
      draft.markIncomplete(id);
      return CaseQuotations.CLOSED;
    }
    List<String> findings = draft.quotations.findings(review);
    if (findings.isEmpty()) {
      draft.gap(
          section,
          label + " (" + review.reference() + ") has no findings or recommendations recorded.");
      return "None recorded";
    }
    warnIfImported(review);
    if (review.published().isEmpty()) {
      draft.gap(
          section,
          label
              + " ("
              + review.reference()
              + ") had not been published by the end of the period. Check that its findings can be made public.");
    }
    return String.join("\n", findings);
  }

  ReportTable open() {
    List<ReportTable.Line> lines =
        statutory().stream()
            .filter(review -> FullReviews.concluded(review).isEmpty())
            .map(review -> new CountedRow(review, FullReviews.begun(review)))
            .map(
                row ->
                    draft.line(
                        List.of(row),
                        draft.quotations.label(row.review()),
                        kind(row.review()),
                        ReportPeriod.monthOf(row.day())))
            .toList();
    return list(
        "Reviews open at the end of the period",
        List.of(REVIEW, "Kind", "Begun"),
        lines,
        "No reviews were open.");
  }

  /** Lists the actions completed in the period, whenever their review took place. */
  ReportTable actionTaken() {
    return actions(
        "Actions completed",
        ActionGroups.of(quotable(), draft.period, draft.asAt()).completed(),
        "No actions were completed.");
  }

  ReportTable overdue() {
    return actions(
        "Actions overdue at the end of the period",
        ActionGroups.of(quotable(), draft.period, draft.asAt()).overdue(),
        "No actions were overdue.");
  }

  /** Lists the actions agreed in the previous period, or added since to the report on it. */
  ReportTable earlierActions() {
    List<CountedRow> agreed =
        CountedRow.actions(draft.covered(section), action -> Optional.of(action.agreed()));
    return actions(
        "Actions from the previous period",
        CountedRow.matching(
            agreed,
            row -> draft.period.previous().contains(row.day()) || isOfPreviousReport(row.review())),
        "No actions were agreed in the previous period.");
  }

  private boolean isOfPreviousReport(ReviewSummary row) {
    if (row.kind() != ReviewSummary.Kind.MATTER) {
      return false;
    }
    LoadedCase matter = draft.request.data().cases().load(row.subject(), draft.request.now());
    return PeriodReportStatus.of(matter.assessment(), matter.journal().entries())
        .filter(report -> report.period().equals(draft.period.previous()))
        .isPresent();
  }

  ReportTable declined() {
    List<ReportTable.Line> lines = new ArrayList<>();
    for (ReviewSummary review : quotable()) {
      for (RecommendationSummary made : review.recommendations()) {
        if (draft.period.contains(made.declined()) && isShown(review)) {
          lines.add(
              draft.line(
                  List.of(new CountedRow(review, made.declined().orElseThrow())),
                  draft.quotations.label(review),
                  draft.quotations.recommendation(review, made.id()),
                  draft.quotations.response(review, made.id())));
        }
      }
    }
    return list(
        "Recommendations not acted on",
        List.of(REVIEW, "Recommendation", "Reason"),
        lines,
        "There were none.");
  }

  private ReportTable actions(String title, List<CountedRow> rows, String ifNone) {
    List<ReportTable.Line> lines = new ArrayList<>();
    for (CountedRow row : rows) {
      if (isShown(row.review())) {
        ActionSummary action = row.action().orElseThrow();
        lines.add(
            draft.line(
                List.of(row),
                draft.quotations.label(row.review()),
                draft.quotations.action(row.review(), action.id()),
                owner(action),
                progress(action)));
      }
    }
    return list(title, List.of("From", "Action", "Owner", "Progress"), lines, ifNone);
  }

  /** A named school or surgery could lead a reader to the person. */
  private String owner(ActionSummary action) {
    return draft
        .request
        .caller()
        .framework()
        .register()
        .agency(action.agency())
        .map(agency -> agency.isOrganisation() ? "A local organisation" : agency.name())
        .orElse("Not recorded");
  }

  private String progress(ActionSummary action) {
    if (action.isOverdue(draft.asAt())) {
      return "Overdue since " + ReportPeriod.monthOf(action.due().orElseThrow());
    }
    return action.status().label()
        + action.effect().map(effect -> ". " + effect.result().label()).orElse("");
  }

  private boolean isShown(ReviewSummary review) {
    boolean open = draft.viewpoint.canOpen(review);
    if (!open) {
      draft.markIncomplete(id);
    } else {
      warnIfImported(review);
    }
    return open;
  }

  /** Imported history has no personal details that its text could be searched for. */
  private void warnIfImported(ReviewSummary review) {
    if (review.imported()) {
      draft.gap(
          section,
          "Text from imported reviews has not been searched for the names of their own subjects. Check that it identifies no one before you send the report.");
    }
  }

  private List<ReviewSummary> statutory() {
    return draft.reviews(section).stream().filter(draft.fullReviews::isStatutory).toList();
  }

  /** A yearly report is public, so it quotes only statutory reviews and no confidential stage. */
  private List<ReviewSummary> quotable() {
    return draft.period.months() == ReportPeriod.YEAR ? statutory() : draft.covered(section);
  }

  private static String kind(ReviewSummary review) {
    return review
        .decision()
        .filter(made -> made.concepts().stream().anyMatch(concept -> concept.endsWith("-review")))
        .map(ReviewSummary.Decision::label)
        .orElse(review.typeName());
  }

  private ReportTable list(
      String title, List<String> columns, List<ReportTable.Line> lines, String ifNone) {
    if (lines.stream()
        .flatMap(line -> line.cells().stream())
        .anyMatch(cell -> cell.contains(CaseQuotations.PERSONAL))) {
      draft.gap(
          section,
          "Some text under “"
              + title
              + "” may identify a person, so it is not quoted. Summarise it in the section’s text.");
    }
    String noteIfComplete = lines.isEmpty() ? ifNone : "";
    String note =
        draft.incomplete().contains(id)
            ? "This list is not complete for you, because you cannot open every review that it covers."
            : noteIfComplete;
    return new ReportTable(id, section.id(), ReportTable.Kind.LIST, title, columns, lines, note);
  }
}
