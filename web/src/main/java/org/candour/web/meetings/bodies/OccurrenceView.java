package org.candour.web.meetings.bodies;

import java.time.Instant;
import java.util.List;
import org.candour.domain.body.frequency.ExpectedOccurrence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.RecurringObligation;
import org.candour.web.common.Badge;
import org.candour.web.common.ReasonView;

/** One occurrence of a recurring obligation, with its status. */
public record OccurrenceView(Badge badge, String message, ReasonView rule) {

  static OccurrenceView of(RecurringObligation recurring, Instant now) {
    ExpectedOccurrence expected = recurring.expected();
    return new OccurrenceView(
        badge(expected, now), expected.message(), ReasonView.of(recurring.rule()));
  }

  private static Badge badge(ExpectedOccurrence expected, Instant now) {
    return switch (expected.state()) {
      case KEPT -> new Badge(Badge.Look.DONE, "Completed");
      case SET -> new Badge(Badge.Look.TRACK, "Booked in time");
      case OPEN, OVERDUE -> Badge.due(LondonTime.endOf(expected.by()), now);
      case MISSED -> new Badge(Badge.Look.RISK, "Missed");
      case UNUSUAL -> new Badge(Badge.Look.REST, "Outside the usual dates");
    };
  }

  /** Returns the occurrences that are still open or were met. Missed ones are listed separately. */
  static List<OccurrenceView> notMissed(List<RecurringObligation> all, Instant now) {
    return all.stream().filter(r -> !missed(r)).map(r -> of(r, now)).toList();
  }

  /** Returns the occurrences that were missed and can no longer be met. */
  static List<OccurrenceView> missed(List<RecurringObligation> all, Instant now) {
    return all.stream().filter(OccurrenceView::missed).map(r -> of(r, now)).toList();
  }

  private static boolean missed(RecurringObligation recurring) {
    return recurring.expected().state() == ExpectedOccurrence.State.MISSED;
  }
}
