package org.candour.application.cases.papers;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.application.cases.family.ChronologyEvent;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;

/** The order of a day's events in a paper. A signed report or a sent pack keeps the one it had. */
public enum EventOrder {
  /** Events at the same time are in the order in which they were sent. */
  BY_TIME,
  /** The order of release 1.3.0 and earlier, which read only leading figures such as 14:35. */
  BY_LEADING_FIGURES;

  private static final Pattern FIGURES = Pattern.compile("([01]?\\d|2[0-3])[:.]([0-5]\\d)\\b.*");

  /** Puts things in the order of their events. */
  public <T> List<T> sort(List<T> things, Function<T, ChronologyEvent> event) {
    return Chronology.inOrder(
        things,
        event.andThen(ChronologyEvent::cells),
        this == BY_TIME ? Chronology::secondOfDay : EventOrder::leadingMinutes);
  }

  public List<ChronologyEvent> sort(List<ChronologyEvent> events) {
    return sort(events, event -> event);
  }

  private static int leadingMinutes(Map<String, Value> cells) {
    Matcher figures = FIGURES.matcher(Chronology.timeText(cells));
    return figures.matches()
        ? Integer.parseInt(figures.group(1)) * 60 + Integer.parseInt(figures.group(2))
        : 0;
  }
}
