package org.candour.application.cases.family;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;

/**
 * Tells a reader that an event whose time cannot be read, such as "about 3ish", is listed first on
 * its day. It would otherwise seem to have happened before the events that have a time.
 *
 * @param timedDays the days on which some event has a time that can be read
 */
public record UnclearTimes(Set<LocalDate> timedDays) {
  /** Says nothing, for a paper that keeps an earlier order and its words. */
  public static final UnclearTimes UNMARKED = new UnclearTimes(Set.of());

  public static UnclearTimes among(List<ChronologyEvent> events) {
    return new UnclearTimes(
        events.stream()
            .map(ChronologyEvent::cells)
            .filter(cells -> Chronology.time(cells).isPresent())
            .flatMap(cells -> Chronology.day(cells).stream())
            .collect(Collectors.toUnmodifiableSet()));
  }

  /** Returns an event's time as it was written, followed by any note. */
  public String timeOf(ChronologyEvent event) {
    return event.text(Chronology.TIME) + noteOn(event);
  }

  /** Returns what follows an event's time, or an empty string. */
  public String noteOn(ChronologyEvent event) {
    Map<String, Value> cells = event.cells();
    boolean unplaced =
        !Chronology.timeText(cells).isBlank()
            && Chronology.day(cells).filter(timedDays::contains).isPresent()
            && Chronology.time(cells).isEmpty();
    return unplaced ? " (time unclear, so listed first)" : "";
  }
}
