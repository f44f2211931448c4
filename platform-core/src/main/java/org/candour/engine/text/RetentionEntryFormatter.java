package org.candour.engine.text;

import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.RetentionEvent.HoldLifted;
import org.candour.domain.journal.RetentionEvent.HoldPlaced;
import org.candour.domain.journal.RetentionEvent.RetentionEnded;

/** Describes holds on a case and the end of its retention period. */
final class RetentionEntryFormatter {
  private RetentionEntryFormatter() {}

  static EntryText text(RetentionEvent event) {
    if (event instanceof HoldPlaced) {
      return EntryText.of("Legal hold placed", "Nothing in this record can be erased.");
    }
    if (event instanceof HoldLifted) {
      return EntryText.of("Legal hold lifted");
    }
    if (event instanceof RetentionEnded) {
      return EntryText.of("Erased at the end of the retention period");
    }
    return EntryText.GENERIC;
  }
}
