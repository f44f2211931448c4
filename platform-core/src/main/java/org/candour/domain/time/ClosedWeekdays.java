package org.candour.domain.time;

import java.time.LocalDate;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map of non-working weekdays to their names, in date order. Derived calendars share
 * it without copying, which matters because one is derived for every date of a case.
 */
final class ClosedWeekdays extends AbstractMap<LocalDate, String> {
  private final NavigableMap<LocalDate, String> inOrder;
  private final Map<LocalDate, String> byDay;
  private final Map<Set<LocalDate>, ClosedWeekdays> reducedCache = new ConcurrentHashMap<>();

  private ClosedWeekdays(Map<LocalDate, String> days) {
    NavigableMap<LocalDate, String> weekdays = new TreeMap<>(days);
    weekdays.keySet().removeIf(WorkingCalendar::isWeekend);
    this.inOrder = Collections.unmodifiableNavigableMap(weekdays);
    this.byDay = new HashMap<>(weekdays);
  }

  static ClosedWeekdays of(Map<LocalDate, String> days) {
    return days instanceof ClosedWeekdays same ? same : new ClosedWeekdays(days);
  }

  ClosedWeekdays without(Set<LocalDate> days) {
    return reducedCache.computeIfAbsent(
        days,
        open -> {
          Map<LocalDate, String> others = new HashMap<>(byDay);
          others.keySet().removeAll(open);
          return new ClosedWeekdays(others);
        });
  }

  /** Returns the closed weekdays in a range with an exclusive end. */
  List<SkippedDay> between(LocalDate from, LocalDate until) {
    List<SkippedDay> all = new ArrayList<>();
    if (from.isBefore(until)) {
      inOrder.subMap(from, until).forEach((day, name) -> all.add(new SkippedDay(day, name)));
    }
    return List.copyOf(all);
  }

  @Override
  public boolean containsKey(Object day) {
    return byDay.containsKey(day);
  }

  @Override
  public @Nullable String get(Object day) {
    return byDay.get(day);
  }

  @Override
  public Set<Entry<LocalDate, String>> entrySet() {
    return inOrder.entrySet();
  }
}
