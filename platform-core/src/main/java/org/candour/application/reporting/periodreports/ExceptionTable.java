package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.reporting.exceptions.CaseExceptions;
import org.candour.application.reporting.exceptions.ExceptionCounts;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.smallnumbers.SmallNumbers;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.rule.Sentence;
import org.candour.engine.summary.ExceptionItem.Kind;

/** Counts the year's exceptions by kind, for the section that gives its reviews' timeliness. */
record ExceptionTable(DraftContext draft, PeriodReportTemplate.Section section, Figures figures) {

  ReportTable build() {
    TableDraft table =
        new TableDraft(draft, section, "exceptions", "Exceptions").columns("Kind", "Exceptions");
    if (draft.blind) {
      return table
          .ifEmpty(ExceptionCounts.HIDDEN_WHILE_BLIND)
          .figures("", ReportTable.Layout.SENTENCE);
    }
    ExceptionCounts counts = ExceptionCounts.of(figures, draft.request.framework());
    if (counts.reviews() == 0) {
      return table.ifEmpty("No reviews were open.").figures("", ReportTable.Layout.SENTENCE);
    }

    List<String> clauses = new ArrayList<>();
    for (ExceptionCounts.OfKind ofKind : counts.kinds()) {
      List<CountedRow> sources = sources(ofKind.kind());
      // The report gives its timeliness exactly, so withholding it here would protect no one.
      SmallNumbers rule =
          ofKind.kind() == Kind.LIMIT_MISSED
              ? SmallNumbers.EXACT
              : draft.smallNumbers(List.of(sources));
      String count =
          ofKind.isMeasured() ? rule.count(ofKind.count()).text() : CaseExceptions.NOT_MEASURED;
      String label = ofKind.kind().label();
      table.line(sources, label, count);
      clauses.add(Sentence.uncapitalise(label) + " (" + Sentence.uncapitalise(count) + ")");
    }
    if (counts.withEarlier() > 0) {
      table.note("At least one exception from an earlier year was still unresolved.");
    }
    if (counts.of(Kind.DEPARTURE).measured() < counts.reviews()) {
      table.note(
          "Only the first time limit is measured for imported reviews and waiting referrals.");
    }
    return table.figures(
        "Our count of each kind of exception this year was: " + Sentence.and(clauses),
        ReportTable.Layout.SENTENCE);
  }

  private List<CountedRow> sources(Kind kind) {
    return figures.reviewsAndWaiting().stream()
        .flatMap(
            review ->
                ExceptionCounts.arising(review, draft.period)
                    .filter(item -> item.kind() == kind)
                    .map(item -> new CountedRow(review, item.arose())))
        .toList();
  }
}
