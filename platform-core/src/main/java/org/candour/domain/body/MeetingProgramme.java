package org.candour.domain.body;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.body.frequency.ExpectedOccurrence;
import org.candour.domain.body.frequency.Frequency;
import org.candour.domain.body.frequency.Occurrences;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.WorkingCalendar;

/**
 * A rule for how often a body meets. Several may apply at once.
 *
 * @param mode if present, only meetings held in this mode count
 * @param since the date from which meetings are counted; if empty, the date the framework takes
 *     effect
 */
public record MeetingProgramme(
    Rule rule, Frequency frequency, Optional<MeetingMode> mode, Optional<LocalDate> since) {
  /** A meeting that was held or is scheduled. */
  public record Held(LocalDate day, MeetingMode mode) {}

  /**
   * Returns which required meetings are held, scheduled or missing as of the given day.
   *
   * @param formed when the body first had to meet, if known. Nothing is due for a period that had
   *     already begun
   */
  public List<ExpectedOccurrence> on(
      LocalDate day,
      LocalDate inForce,
      Optional<LocalDate> formed,
      List<Held> meetings,
      List<Occurrences.Occurrence> occasions,
      List<Occurrences.Live> live,
      WorkingCalendar calendar) {
    List<Occurrences.Time> times =
        meetings.stream()
            .filter(held -> mode.map(held.mode()::equals).orElse(true))
            .map(held -> Occurrences.Time.on(held.day()))
            .toList();
    return frequency.on(
        day,
        new Occurrences(
            since.orElse(inForce),
            times,
            occasions,
            live,
            labels(),
            formed
                .map(first -> frequency.firstWholePeriod(since.orElse(first)))
                .orElse(LocalDate.MIN)),
        calendar);
  }

  private Occurrences.Labels labels() {
    return mode.map(
            meetingMode ->
                new Occurrences.Labels(
                    "meeting " + meetingMode.displayText(),
                    "meetings " + meetingMode.displayText(),
                    "held"))
        .orElse(Occurrences.Labels.MEETINGS);
  }

  /** Describes the frequency. */
  public String displayText() {
    return frequency.displayText()
        + mode.map(meetingMode -> ", held " + meetingMode.displayText()).orElse("");
  }
}
