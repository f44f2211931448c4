package org.candour.engine.text;

import org.candour.domain.journal.HistoryEvent;
import org.candour.domain.rule.Plural;

/** Describes the entries about imported history. */
final class HistoryEntryFormatter {
  private HistoryEntryFormatter() {}

  static String title(HistoryEvent event) {
    if (event instanceof HistoryEvent.HistoryImported imported) {
      if (imported.rows() == 0) {
        return "Imported work continued in this service: "
            + Plural.groupedCount(imported.reviews().size(), "past review");
      }
      return "History imported: "
          + Plural.groupedCount(imported.rows(), "row")
          + " for "
          + Plural.groupedCount(imported.reviews().size(), "past review");
    }
    HistoryEvent.HistoryRemoved removed = (HistoryEvent.HistoryRemoved) event;
    if (removed.answers().containsKey(HistoryEvent.HistoryRemoved.FIGURES_KEPT)) {
      return "Past review disposed of, and kept in the figures";
    }
    return "History removed: "
        + (removed.item().isPresent()
            ? "a finding, recommendation or action of a past review"
            : Plural.groupedCount(removed.reviews().size(), "past review"));
  }
}
