package org.candour.domain.body.frequency;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.candour.domain.body.frequency.ExpectedOccurrence.State;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.OnDate;
import org.candour.domain.time.Recurrence;
import org.candour.domain.time.WorkingCalendar;

/**
 * Requires an occurrence at a fixed interval, counted from the day the requirement first applied.
 */
public record FixedInterval(Recurrence recurrence) implements Frequency {
  @Override
  public List<ExpectedOccurrence> on(
      LocalDate day, Occurrences occurrences, WorkingCalendar calendar) {
    return rounds(recurrence, occurrences.since(), day, day, occurrences, calendar);
  }

  /**
   * Returns the status of each interval.
   *
   * @param until the last day on which an interval could be missed
   */
  static List<ExpectedOccurrence> rounds(
      Recurrence recurrence,
      LocalDate first,
      LocalDate until,
      LocalDate today,
      Occurrences occurrences,
      WorkingCalendar calendar) {
    List<EventTime> done =
        occurrences.done(today).stream().map(day -> (EventTime) new OnDate(day)).toList();
    Recurrence.Occurrences rounds =
        recurrence.on(new OnDate(until), new OnDate(first), done, calendar);
    List<ExpectedOccurrence> all = new ArrayList<>();
    rounds
        .missed()
        .forEach(
            on ->
                all.add(new ExpectedOccurrence(State.MISSED, on.day(), "Missed: " + explain(on))));
    if (until.equals(today)) {
      all.add(
          rounds
              .due()
              .map(on -> pending(on, today, occurrences, recurrence))
              .orElseGet(() -> fulfilled(rounds.next())));
    }
    return all;
  }

  private static ExpectedOccurrence pending(
      DeadlineCalculation on, LocalDate today, Occurrences occurrences, Recurrence recurrence) {
    String message = Sentence.capitalise(recurrence.displayText()) + ". " + explain(on);
    return ExpectedOccurrence.pending(
        on.day(), today, occurrences.isScheduledBy(on.day(), today), message);
  }

  private static ExpectedOccurrence fulfilled(DeadlineCalculation next) {
    return new ExpectedOccurrence(State.KEPT, next.day(), "Up to date. Next due: " + explain(next));
  }

  private static String explain(DeadlineCalculation on) {
    return on.displayText() + ".";
  }

  @Override
  public String displayText() {
    return recurrence.displayText();
  }
}
