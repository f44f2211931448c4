package org.candour.application.cases.papers;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.application.cases.family.ChronologyEvent;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;

/** The order of a day's events in a paper. A signed report or a sent pack keeps the one it had. */
public enum EventOrder {
  /** Events at the same time are in the order in which they were sent. */
  BY_TIME(Chronology.IN_ORDER),
  /** The order of release 1.3.0 and earlier, which read only leading figures such as 14:35. */
  BY_LEADING_FIGURES(
      Comparator.<Map<String, Value>, LocalDate>comparing(
              cells -> Chronology.day(cells).orElse(LocalDate.MAX))
          .thenComparingInt(EventOrder::leadingMinutes));

  private static final Pattern FIGURES = Pattern.compile("([01]?\\d|2[0-3])[:.]([0-5]\\d)\\b.*");

  @SuppressWarnings("ImmutableEnumChecker") // the comparators have no state
  private final Comparator<Map<String, Value>> cells;

  EventOrder(Comparator<Map<String, Value>> cells) {
    this.cells = cells;
  }

  public Comparator<ChronologyEvent> comparator() {
    return Comparator.comparing(ChronologyEvent::cells, cells);
  }

  private static int leadingMinutes(Map<String, Value> cells) {
    Matcher figures = FIGURES.matcher(Chronology.timeText(cells));
    return figures.matches()
        ? Integer.parseInt(figures.group(1)) * 60 + Integer.parseInt(figures.group(2))
        : 0;
  }
}
