package org.candour.application.reporting.periodreports;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.candour.application.reporting.figures.Measure;

/** Holds a report's definitions as a table in no section, so that they are frozen with the rest. */
final class ClosingNote {
  private static final String ID = "definitions";

  private ClosingNote() {}

  static ReportTable of(Collection<String> definitions) {
    return new ReportTable(
        ID,
        "",
        ReportTable.Kind.FIGURES,
        Measure.HOW_COUNTED,
        List.of("Definition"),
        List.of(),
        String.join(" ", definitions),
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
