package org.candour.domain.time;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * A limit in elapsed hours, including nights and weekends. Across a clock change, 24 hours do not
 * end at the same local time. An action at exactly the last moment is in time.
 *
 * <p>If only the anchor's date is known, counting starts at the beginning of that day (the
 * strictest interpretation) and the calculation is marked as assumed.
 */
public record Hours(int count) implements Limit {

  public Hours {
    LimitAmounts.check(count, 0);
  }

  @Override
  public DeadlineCalculation from(EventTime anchor, WorkingCalendar calendar) {
    Instant full = anchor.start().plus(Duration.ofHours(count));
    // Counted from the start of a day, the end is exclusive, so 24 hours end exactly where the next
    // day begins.
    Instant tooLate = anchor.dayOnly() ? full : full.plus(1, ChronoUnit.MICROS);
    Instant last = tooLate.minus(1, ChronoUnit.MICROS);
    return new DeadlineCalculation(
        anchor,
        this,
        LondonTime.dayOf(last),
        tooLate,
        List.of(),
        false,
        anchor.dayOnly(),
        calendar);
  }

  @Override
  public String displayText() {
    return LimitAmounts.format(count, "hour");
  }

  @Override
  public String explain(DeadlineCalculation calculation) {
    EventTime anchor = calculation.anchor();
    return anchor.dayOnly()
        ? displayText()
            + " from the start of "
            + anchor.displayText()
            + ", because the time is not known"
        : displayText() + " after " + anchor.displayText();
  }

  @Override
  public boolean endsAtExactTime() {
    return true;
  }
}
