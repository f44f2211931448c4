package org.candour.api.common.view;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.candour.api.common.json.RewordedText;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.OfficeDaysCount;
import org.candour.domain.time.SkippedDay;

/**
 * How a deadline was calculated, as text and as structured data.
 *
 * @param from the starting point
 * @param limit the time limit, as text
 * @param tooLateFrom the first instant that is late
 * @param provisional whether it extends beyond the published bank holidays
 * @param assumed whether hours were counted from the start of the day because the time is unknown
 */
public record DeadlineCalculationResponse(
    String words,
    EventTime from,
    RewordedText limit,
    LocalDate day,
    Instant tooLateFrom,
    List<SkippedDay> skipped,
    boolean provisional,
    boolean assumed,
    Calendar calendar) {

  /** The calendar used for the calculation. */
  public record Calendar(String name, int version) {}

  public static DeadlineCalculationResponse of(DeadlineCalculation counted) {
    return new DeadlineCalculationResponse(
        counted.displayText(),
        counted.anchor(),
        new RewordedText(counted.limit().displayText(), OfficeDaysCount.bareWords(counted.limit())),
        counted.day(),
        counted.tooLateFrom(),
        counted.skipped(),
        counted.provisional(),
        counted.assumed(),
        new Calendar(counted.calendar().name(), counted.calendar().version()));
  }
}
