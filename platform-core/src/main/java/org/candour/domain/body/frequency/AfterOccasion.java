package org.candour.domain.body.frequency;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.body.frequency.ExpectedOccurrence.State;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.Limit;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.domain.time.WorkingCalendar;

/**
 * Requires an occurrence within a time limit after each occasion. Once done, the requirement counts
 * as met, however late.
 *
 * @param name the display name of the occasion
 */
public record AfterOccasion(String occasion, String name, Limit limit) implements Frequency {
  @Override
  public List<ExpectedOccurrence> on(
      LocalDate day, Occurrences occurrences, WorkingCalendar calendar) {
    return occurrences.occasions().stream()
        .filter(occurrence -> occurrence.occasion().equals(occasion))
        .filter(
            occurrence ->
                !occurrence.day().isBefore(occurrences.since()) && !occurrence.day().isAfter(day))
        .map(occurrence -> on(occurrence, day, occurrences, calendar))
        .toList();
  }

  private ExpectedOccurrence on(
      Occurrences.Occurrence occurrence,
      LocalDate day,
      Occurrences occurrences,
      WorkingCalendar calendar) {
    DeadlineCalculation due = limit.from(new OnDate(occurrence.day()), calendar);
    String message = "After " + name + " (" + occurrence.about() + "): " + due.displayText() + ".";
    Optional<LocalDate> done =
        occurrences.times().stream()
            .filter(time -> time.satisfies(occurrence) && !time.day().isAfter(day))
            .map(Occurrences.Time::day)
            .findFirst();
    boolean set =
        occurrences.times().stream()
            .anyMatch(
                time ->
                    time.satisfies(occurrence)
                        && time.day().isAfter(day)
                        && !time.day().isAfter(due.day()));
    return done.map(on -> fulfilled(on, due, message, occurrences))
        .orElseGet(() -> ExpectedOccurrence.pending(due.day(), day, set, message));
  }

  private static ExpectedOccurrence fulfilled(
      LocalDate on, DeadlineCalculation due, String message, Occurrences occurrences) {
    String when =
        " " + Sentence.capitalise(occurrences.words().done()) + " on " + LondonTime.format(on);
    String late = on.isAfter(due.day()) ? ", after the deadline." : ".";
    return new ExpectedOccurrence(State.KEPT, due.day(), message + when + late);
  }

  @Override
  public String displayText() {
    return "within " + limit.displayText() + " of: " + name;
  }
}
