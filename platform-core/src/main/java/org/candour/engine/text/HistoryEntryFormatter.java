package org.candour.engine.text;

import java.util.Locale;
import org.candour.domain.journal.HistoryEvent;
import org.candour.domain.rule.Plural;

/** Describes the entries about imported history. */
final class HistoryEntryFormatter {
  private HistoryEntryFormatter() {}

  static String title(HistoryEvent event) {
    if (event instanceof HistoryEvent.HistoryImported imported) {
      return "History imported: "
          + count(imported.rows(), "row")
          + " for "
          + count(imported.reviews().size(), "past review");
    }
    HistoryEvent.HistoryRemoved removed = (HistoryEvent.HistoryRemoved) event;
    return "History removed: "
        + (removed.item().isPresent()
            ? "a finding, recommendation or action of a past review"
            : count(removed.reviews().size(), "past review"));
  }

  private static String count(int number, String noun) {
    return String.format(Locale.UK, "%,d %s", number, Plural.choose(number, noun, noun + "s"));
  }
}
