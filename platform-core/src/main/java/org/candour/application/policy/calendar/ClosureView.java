package org.candour.application.policy.calendar;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.SkippedDay;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.calendar.Closure;
import org.candour.engine.calendar.Closures;

/**
 * A partnership's non-working days.
 *
 * @param closures the partnership's own closures; users outside the business unit see only those in
 *     effect
 * @param calendar the current calendar, including bank holidays
 * @param names display names by person id
 * @param manages whether the viewer may close and reopen days
 * @param alone whether the viewer is the only one who may, so that no second approver exists
 */
public record ClosureView(
    LocalDate today,
    Closures closures,
    WorkingCalendar calendar,
    Map<String, String> names,
    PersonId person,
    boolean manages,
    boolean alone) {

  /** Returns the closure with the given sequence number in the partnership's journal. */
  public Optional<Closure> at(long sequence) {
    return closures.at(sequence);
  }

  /** Returns the bank holidays from {@code from} inclusive to {@code until} exclusive, in order. */
  public List<SkippedDay> holidays(LocalDate from, LocalDate until) {
    return calendar.closedBetween(from, until).stream()
        .filter(day -> !day.why().startsWith(CalendarVersionBuilder.CLOSED))
        .toList();
  }

  /**
   * Returns whether the viewer made the pending request and so needs a second person's approval.
   */
  public boolean isRequestedByViewer(Closure closure) {
    return closure.asked().filter(e -> e.metadata().by().person().equals(person)).isPresent();
  }
}
