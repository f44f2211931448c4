package org.candour.body;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.body.frequency.Expected;
import org.candour.body.frequency.Frequency;
import org.candour.body.frequency.Occurrences;
import org.candour.rule.Rule;
import org.candour.time.WorkingCalendar;

/**
 * A rule for how often a body meets. Several may apply at once.
 *
 * @param mode if present, only meetings held in this mode count
 * @param since the date from which meetings are counted; if empty, the date the framework takes
 *     effect
 */
public record Programme(
    Rule rule, Frequency frequency, Optional<Mode> mode, Optional<LocalDate> since) {
  /** A meeting that was held or is scheduled. */
  public record Held(LocalDate day, Mode mode) {}

  /** Returns which required meetings are held, scheduled or missing as of the given day. */
  public List<Expected> on(
      LocalDate day,
      LocalDate inForce,
      List<Held> meetings,
      List<Occurrences.Occurrence> occasions,
      List<Occurrences.Live> live,
      WorkingCalendar calendar) {
    List<Occurrences.Time> times =
        meetings.stream()
            .filter(one -> mode.map(one.mode()::equals).orElse(true))
            .map(one -> Occurrences.Time.on(one.day()))
            .toList();
    return frequency.on(
        day, new Occurrences(since.orElse(inForce), times, occasions, live, called()), calendar);
  }

  private Occurrences.Words called() {
    return mode.map(
            its ->
                new Occurrences.Words("meeting " + its.words(), "meetings " + its.words(), "held"))
        .orElse(Occurrences.Words.MEETINGS);
  }

  /** Describes the frequency. */
  public String words() {
    return frequency.words() + mode.map(its -> ", held " + its.words()).orElse("");
  }
}
