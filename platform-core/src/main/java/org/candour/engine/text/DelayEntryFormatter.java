package org.candour.engine.text;

import org.candour.domain.journal.DelayEvent;
import org.candour.domain.time.LondonTime;

/** Describes the entries about a delay. */
final class DelayEntryFormatter {
  private DelayEntryFormatter() {}

  static EntryText text(DelayEvent event) {
    if (event instanceof DelayEvent.Details details) {
      return EntryText.of(
          event instanceof DelayEvent.DelayStarted ? "Delay recorded" : "Delay reviewed",
          details.cause().statusText()
              + " since "
              + LondonTime.format(details.since())
              + ". To be reviewed by "
              + LondonTime.format(details.reviewBy())
              + ".");
    }
    return EntryText.of(
        "Delay ended",
        "Ended on " + LondonTime.format(((DelayEvent.DelayEnded) event).ended()) + ".");
  }
}
