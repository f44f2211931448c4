package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.reporting.exceptions.CaseExceptions;
import org.candour.application.reporting.exceptions.ExceptionCounts;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.smallnumbers.Count;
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

    List<String> some = new ArrayList<>();
    List<String> none = new ArrayList<>();
    List<String> unmeasured = new ArrayList<>();
    for (ExceptionCounts.OfKind ofKind : counts.kinds()) {
      List<CountedRow> sources = sources(ofKind.kind());
      // The report gives its timeliness exactly, so withholding it here would protect no one.
      SmallNumbers rule =
          ofKind.kind() == Kind.LIMIT_MISSED
              ? SmallNumbers.EXACT
              : draft.smallNumbers(List.of(sources));
      Count count = rule.count(ofKind.count());
      table.line(
          sources,
          ofKind.kind().label(),
          ofKind.isMeasured() ? count.text() : CaseExceptions.NOT_MEASURED);
      if (!ofKind.isMeasured()) {
        unmeasured.add(noun(ofKind.kind(), false));
      } else if (count.equals(Count.exact(0))) {
        none.add(noun(ofKind.kind(), false));
      } else {
        some.add(count.text() + " " + noun(ofKind.kind(), count.equals(Count.exact(1))));
      }
    }
    if (counts.withEarlier() > 0) {
      table.note("At least one exception from an earlier year was still unresolved.");
    }
    if (counts.partlyChecked() > 0) {
      table.note(ExceptionCounts.PARTLY_MEASURED + ".");
    }
    if (counts.checked() > 0 && counts.checked() < counts.reviews()) {
      table.note("We could not check some reviews for any kind of exception.");
    }
    return table.figures(headline(some, none, unmeasured), ReportTable.Layout.SENTENCE);
  }

  private static String headline(List<String> some, List<String> none, List<String> unmeasured) {
    List<String> sentences = new ArrayList<>();
    if (!some.isEmpty()) {
      sentences.add("This year we recorded " + Sentence.and(some));
    }
    if (!none.isEmpty()) {
      sentences.add((some.isEmpty() ? "This year we" : "We") + " recorded no " + Sentence.or(none));
    }
    if (!unmeasured.isEmpty()) {
      sentences.add("We did not measure " + Sentence.or(unmeasured));
    }
    return String.join(". ", sentences);
  }

  private static String noun(Kind kind, boolean one) {
    return switch (kind) {
      case LIMIT_MISSED -> one ? "missed time limit" : "missed time limits";
      case LIMIT_EXTENDED -> one ? "extended time limit" : "extended time limits";
      case RETURN_LATE -> one ? "late return" : "late returns";
      case DEPARTURE -> one ? "departure from procedure" : "departures from procedure";
      case DISAGREEMENT -> one ? "disagreement" : "disagreements";
    };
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
