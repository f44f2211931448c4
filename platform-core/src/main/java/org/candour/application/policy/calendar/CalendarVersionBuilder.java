package org.candour.application.policy.calendar;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.StoredCalendar;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.calendar.Closure;
import org.candour.engine.calendar.Closures;

/**
 * Derives the next version of a partnership's calendar from closed and reopened days. Non-working
 * days from other sources are carried over.
 */
record CalendarVersionBuilder(RequestContext request) {
  /** The prefix of the reason for every closed day that is not a bank holiday. */
  static final String CLOSED = "office closed: ";

  private StoredCalendar newest() {
    List<StoredCalendar> all = request.tx().partnerships().calendars(request.partnership());
    return all.get(all.size() - 1);
  }

  /** Returns the calendar that would result from closing these days. */
  WorkingCalendar closing(LocalDate from, LocalDate until, String name) {
    Map<LocalDate, String> days = newest().closures();
    Closure.weekdays(from, until).forEach(day -> days.put(day, CLOSED + name));
    return calendar(days);
  }

  /** Returns the calendar that would result from reopening these days. */
  WorkingCalendar opening(Closure closure) {
    Map<LocalDate, String> days = newest().closures();
    days.keySet().removeAll(Closure.weekdays(closure.from(), closure.until()));
    return calendar(days);
  }

  private WorkingCalendar calendar(Map<LocalDate, String> days) {
    return request.data().calendar(newest().next(request.now(), days));
  }

  /**
   * Stores a new calendar version if the effective closures changed, and returns the calendar now
   * in force.
   */
  WorkingCalendar applyChanges(
      PartnershipData.StoredJournal before, PartnershipData.StoredJournal after) {
    StoredCalendar newest = newest();
    Map<LocalDate, String> days = newest.closures();
    Closures were = Closures.in(before.entries());
    for (Closure closure : Closures.in(after.entries()).all()) {
      boolean counted = were.at(closure.sequence()).filter(Closure::counts).isPresent();
      List<LocalDate> dates = Closure.weekdays(closure.from(), closure.until());
      if (closure.counts() && !counted) {
        dates.forEach(day -> days.put(day, CLOSED + closure.name()));
      } else if (counted && !closure.counts()) {
        days.keySet().removeAll(dates);
      }
    }
    if (days.equals(newest.closures())) {
      return request.data().calendar();
    }
    StoredCalendar next = newest.next(request.now(), days);
    request.tx().partnerships().saveCalendar(request.partnership(), next);
    return request.data().calendar(next);
  }
}
