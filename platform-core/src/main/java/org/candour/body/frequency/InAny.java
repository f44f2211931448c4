package org.candour.body.frequency;

import java.time.LocalDate;
import java.util.List;
import org.candour.rule.Sentence;
import org.candour.time.Civil;
import org.candour.time.Limit;
import org.candour.time.On;
import org.candour.time.WorkingCalendar;

/**
 * Requires a minimum number of occurrences in any rolling period of the given length. The next is
 * due before the oldest of the required number drops out of the window.
 */
public record InAny(int atLeast, Limit period) implements Frequency {
  @Override
  public List<Expected> on(LocalDate day, Occurrences diary, WorkingCalendar calendar) {
    List<LocalDate> done = diary.done(day);
    int owed = Math.max(1, atLeast - done.size());
    LocalDate from = done.size() < atLeast ? diary.since() : done.get(done.size() - atLeast);
    LocalDate by = period.from(new On(from), calendar).day();
    long set = diary.set(day).stream().filter(on -> !on.isAfter(by)).count();
    return List.of(Expected.pending(by, day, set >= owed, says(owed, from, done, diary)));
  }

  private String says(int owed, LocalDate from, List<LocalDate> done, Occurrences diary) {
    String last = done.isEmpty() ? "none" : "the last on " + Civil.words(done.get(done.size() - 1));
    return Sentence.start(words())
        + ": "
        + diary.words().count(owed)
        + " more within "
        + period.words()
        + " of "
        + Civil.words(from)
        + "; "
        + diary.words().done()
        + " so far: "
        + last
        + ".";
  }

  @Override
  public String words() {
    return "at least " + atLeast + " in any " + period.words();
  }
}
