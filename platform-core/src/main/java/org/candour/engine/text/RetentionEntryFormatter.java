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
      return EntryText.of("Put on hold", "Nothing of it can be erased.");
    }
    if (event instanceof HoldLifted) {
      return EntryText.of("Hold lifted");
    }
    if (event instanceof RetentionEnded) {
      return EntryText.of("Erased as past its time");
    }
    return EntryText.GENERIC;
  }
}
