package org.candour.body.frequency;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.candour.body.frequency.Expected.State;
import org.candour.rule.Sentence;
import org.candour.time.On;
import org.candour.time.Reckoning;
import org.candour.time.Recurrence;
import org.candour.time.When;
import org.candour.time.WorkingCalendar;

/**
 * Requires an occurrence at a fixed interval, counted from the day the requirement first applied.
 */
public record AgainAndAgain(Recurrence recurrence) implements Frequency {
  @Override
  public List<Expected> on(LocalDate day, Occurrences diary, WorkingCalendar calendar) {
    return rounds(recurrence, diary.since(), day, day, diary, calendar);
  }

  /**
   * Returns the status of each interval.
   *
   * @param until the last day on which an interval could be missed
   */
  static List<Expected> rounds(
      Recurrence recurrence,
      LocalDate first,
      LocalDate until,
      LocalDate today,
      Occurrences diary,
      WorkingCalendar calendar) {
    List<When> done = diary.done(today).stream().map(day -> (When) new On(day)).toList();
    Recurrence.Rounds rounds = recurrence.on(new On(until), new On(first), done, calendar);
    List<Expected> all = new ArrayList<>();
    rounds
        .missed()
        .forEach(on -> all.add(new Expected(State.MISSED, on.day(), "Missed: " + says(on))));
    if (until.equals(today)) {
      all.add(
          rounds
              .due()
              .map(on -> pending(on, today, diary, recurrence))
              .orElseGet(() -> kept(rounds.next())));
    }
    return all;
  }

  private static Expected pending(
      Reckoning on, LocalDate today, Occurrences diary, Recurrence recurrence) {
    String says = Sentence.start(recurrence.words()) + ". " + says(on);
    return Expected.pending(on.day(), today, diary.setBy(on.day(), today), says);
  }

  private static Expected kept(Reckoning next) {
    return new Expected(State.KEPT, next.day(), "Done for this time. Next: " + says(next));
  }

  private static String says(Reckoning on) {
    return on.words() + ".";
  }

  @Override
  public String words() {
    return recurrence.words();
  }
}
