package org.candour.web.policy.calendar;

import java.util.Comparator;
import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.calendar.ClosureView;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.calendar.Closure;

/**
 * View model of a partnership's non-working days.
 *
 * @param addUrl the URL for closing a day; empty if the user may not
 * @param awaitingApproval the changes that await a second person's approval
 * @param addApproverUrl the URL for appointing a second approver; empty if there already is one
 * @param upcoming closures from today onwards, soonest first
 * @param past earlier closures, latest first
 * @param holidays the bank holidays of the next year
 * @param holidaysKnownUntil the date up to which bank holidays are published
 */
public record CalendarPage(
    String addUrl,
    List<Row> awaitingApproval,
    String addApproverUrl,
    List<Row> upcoming,
    List<Row> past,
    List<Holiday> holidays,
    String holidaysKnownUntil) {
  /**
   * A closed day or period.
   *
   * @param by who recorded the closure or its pending change, and when
   * @param href the URL for withdrawing or approving it; empty if the user may not
   */
  public record Row(String days, String name, String by, String href, boolean reopens) {}

  public record Holiday(String day, String name) {}

  static CalendarPage of(ClosureView view, Caller caller) {
    Comparator<Closure> soonest = Comparator.comparing(Closure::from);
    List<Closure> counting = view.closures().all().stream().filter(Closure::counts).toList();
    return new CalendarPage(
        view.manages() ? CalendarUrls.close(caller) : "",
        view.closures().activeOrPending().stream()
            .filter(closure -> closure.asked().isPresent())
            .map(closure -> row(closure, view, caller))
            .toList(),
        CalendarUrls.appointApproverUrl(view, caller),
        counting.stream()
            .filter(closure -> !closure.until().isBefore(view.today()))
            .sorted(soonest)
            .map(closure -> row(closure, view, caller))
            .toList(),
        counting.stream()
            .filter(closure -> closure.until().isBefore(view.today()))
            .sorted(soonest.reversed())
            .map(closure -> row(closure, view, caller))
            .toList(),
        view.holidays(view.today(), view.today().plusYears(1)).stream()
            .map(day -> new Holiday(LondonTime.format(day.day()), day.why()))
            .toList(),
        LondonTime.format(view.calendar().knownUntil()));
  }

  private static Row row(Closure closure, ClosureView view, Caller caller) {
    EntryMetadata entryMetadata = closure.asked().orElse(closure.entry()).metadata();
    String name =
        PersonNames.nameOf(
            view.names(), entryMetadata.by().person(), entryMetadata.by().capacity());
    return new Row(
        LondonTime.formatDays(closure.from(), closure.until()),
        closure.name(),
        view.manages()
            ? name + ", " + LondonTime.format(LondonTime.dayOf(entryMetadata.recorded()))
            : "",
        view.manages() ? CalendarUrls.closure(caller, closure.sequence()) : "",
        closure.counts());
  }
}
