package org.candour.domain.body.frequency;

import java.time.LocalDate;
import java.util.List;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.Limit;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.domain.time.WorkingCalendar;

/**
 * Requires a minimum number of occurrences in any rolling period of the given length. The next is
 * due before the oldest of the required number drops out of the window.
 */
public record RollingPeriodFrequency(int atLeast, Limit period) implements Frequency {
  @Override
  public List<ExpectedOccurrence> on(
      LocalDate day, Occurrences occurrences, WorkingCalendar calendar) {
    List<LocalDate> done = occurrences.done(day);
    int owed = Math.max(1, atLeast - done.size());
    LocalDate from = done.size() < atLeast ? occurrences.since() : done.get(done.size() - atLeast);
    LocalDate by = period.from(new OnDate(from), calendar).day();
    long set = occurrences.scheduled(day).stream().filter(on -> !on.isAfter(by)).count();
    return List.of(
        ExpectedOccurrence.pending(by, day, set >= owed, explain(owed, from, done, occurrences)));
  }

  private String explain(int owed, LocalDate from, List<LocalDate> done, Occurrences occurrences) {
    String last =
        done.isEmpty() ? "none" : "the last on " + LondonTime.format(done.get(done.size() - 1));
    return Sentence.capitalise(displayText())
        + ": "
        + occurrences.words().count(owed)
        + " more within "
        + period.displayText()
        + " of "
        + LondonTime.format(from)
        + "; "
        + occurrences.words().done()
        + " so far: "
        + last
        + ".";
  }

  @Override
  public String displayText() {
    return "at least " + atLeast + " in any " + period.displayText();
  }
}
