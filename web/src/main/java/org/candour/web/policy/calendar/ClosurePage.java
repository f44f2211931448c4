package org.candour.web.policy.calendar;

import java.util.List;
import java.util.UUID;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.calendar.ClosureImpact;
import org.candour.application.policy.calendar.ClosureView;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.calendar.Closure;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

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
    ClosureImpactSection impact,
    String reason,
    String reasonError,
    String answer,
    String answerError,
    String key,
    ErrorSummary errors) {

  static ClosurePage of(
      Closure closure,
      ClosureView view,
      ClosureImpact impact,
      Caller caller,
      FormData formData,
      List<FieldError> errors) {
    EntryMetadata asked = closure.asked().orElse(closure.entry()).metadata();
    return new ClosurePage(
        CalendarUrls.closure(caller, closure.sequence()),
        CalendarUrls.all(caller),
        CalendarUrls.formatDays(closure.from(), closure.until()),
        closure.name(),
        PersonNames.nameOf(view.names(), asked.by().person(), asked.by().capacity())
            + ", "
            + LondonTime.format(LondonTime.dayOf(asked.recorded())),
        impact.opens(),
        closure.asked().isPresent(),
        view.isRequestedByViewer(closure),
        impact.second(),
        CalendarUrls.appointApproverUrl(view, caller),
        ClosureImpactSection.of(impact, caller),
        formData.text(ClosureController.REASON),
        FieldError.messageFor(ClosureController.REASON, errors),
        formData.text(ClosureController.ANSWER),
        FieldError.messageFor(ClosureController.ANSWER, errors),
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors));
  }
}
