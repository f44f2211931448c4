package org.candour.application.reporting.periodreports;

import java.util.List;
import java.util.Optional;
import org.candour.application.reporting.figures.Measure;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Sentence;

/** Holds a report's closing note as a table in no section, so that it is frozen with the rest. */
final class ClosingNote {
  private static final String ID = "definitions";

  private static final String TEXT =
      "Each event counts in the period in which it happened. An action stays open until it is signed off.";

  private ClosingNote() {}

  /** Whether a report was frozen with the sentences that are drafted today. */
  static boolean isCurrent(List<ReportTable> tables) {
    return in(tables).filter(note -> note.startsWith(TEXT)).isPresent();
  }

  static ReportTable table(List<ReviewType> leftOut) {
    List<String> names = leftOut.stream().map(type -> "“" + type.name() + "”").toList();
    return new ReportTable(
        ID,
        "",
        ReportTable.Kind.FIGURES,
        Measure.HOW_COUNTED,
        List.of("Definition"),
        List.of(),
        names.isEmpty()
            ? TEXT
            : TEXT + " The figures for reviews leave out " + Sentence.and(names) + ".",
        "",
        ReportTable.Layout.OMITTED,
        0);
  }

  /** Empty for a report that was frozen with a definition beside each figure. */
  static Optional<String> in(List<ReportTable> tables) {
    return tables.stream()
        .filter(table -> table.id().equals(ID))
        .map(ReportTable::note)
        .findFirst();
  }
}
