package org.candour.web.policy.calendar;

import org.candour.application.common.request.Caller;
import org.candour.application.policy.calendar.ClosureImpact;
import org.candour.application.policy.calendar.ClosureView;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.calendar.Closure;

/**
 * View model of a closure that is to be withdrawn or approved.
 *
 * @param days the days, formatted
 * @param by who recorded the closure or its pending change, and when
 * @param reopens whether the days would be reopened
 * @param awaitingApproval whether it awaits a second person's approval
 * @param requestedByCaller whether the current user recorded it, so that another user must approve
 * @param needsApproval whether withdrawing it needs a second person
 * @param addApproverUrl the URL for appointing a second approver; empty if there already is one
 */
public record ClosurePage(
    String action,
    String back,
    String days,
    String name,
    String by,
    boolean reopens,
    boolean awaitingApproval,
    boolean requestedByCaller,
    boolean needsApproval,
    String addApproverUrl,
    ClosureImpactSection impact) {

  static ClosurePage of(Closure closure, ClosureView view, ClosureImpact impact, Caller caller) {
    EntryMetadata asked = closure.asked().orElse(closure.entry()).metadata();
    return new ClosurePage(
        CalendarUrls.closure(caller, closure.sequence()),
        CalendarUrls.all(caller),
        LondonTime.formatDays(closure.from(), closure.until()),
        closure.name(),
        PersonNames.nameOf(view.names(), asked.by().person(), asked.by().capacity())
            + ", "
            + LondonTime.format(LondonTime.dayOf(asked.recorded())),
        impact.opens(),
        closure.asked().isPresent(),
        view.isRequestedByViewer(closure),
        impact.second(),
        CalendarUrls.appointApproverUrl(view, caller),
        ClosureImpactSection.of(impact, caller));
  }
}
