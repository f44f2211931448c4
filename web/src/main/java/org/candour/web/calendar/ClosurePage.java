package org.candour.web.calendar;

import java.util.List;
import java.util.UUID;
import org.candour.casework.closure.ClosureView;
import org.candour.casework.closure.Foretold;
import org.candour.casework.request.Caller;
import org.candour.engine.closure.Closure;
import org.candour.journal.Stamp;
import org.candour.time.Civil;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Submitted;

/**
 * View model of a closure that is to be withdrawn or approved.
 *
 * @param days the days, formatted
 * @param by who recorded the closure or its pending change, and when
 * @param opens whether the days would be reopened
 * @param waits whether it awaits a second person's approval
 * @param theirs whether the current user recorded it, so that another user must approve
 * @param second whether withdrawing it needs a second person
 * @param appointing the URL for appointing a second approver; empty if there already is one
 */
public record ClosurePage(
    String action,
    String back,
    String days,
    String name,
    String by,
    boolean opens,
    boolean waits,
    boolean theirs,
    boolean second,
    String appointing,
    ForetoldPart moves,
    String reason,
    String reasonError,
    String answer,
    String answerError,
    String key,
    ErrorSummary wrong) {

  static ClosurePage of(
      Closure closure,
      ClosureView view,
      Foretold foretold,
      Caller caller,
      Submitted said,
      List<FieldError> wrong) {
    Stamp asked = closure.asked().orElse(closure.entry()).stamp();
    return new ClosurePage(
        CalendarAddress.one(caller, closure.place()),
        CalendarAddress.all(caller),
        CalendarAddress.days(closure.from(), closure.until()),
        closure.name(),
        view.names().getOrDefault(asked.by().person().value(), asked.by().capacity())
            + ", "
            + Civil.words(Civil.dayOf(asked.recorded())),
        foretold.opens(),
        closure.asked().isPresent(),
        view.isTheirs(closure),
        foretold.second(),
        CalendarAddress.appointing(view, caller),
        ForetoldPart.of(foretold, caller),
        said.text(ClosureController.REASON),
        FieldError.with(ClosureController.REASON, wrong),
        said.text(ClosureController.ANSWER),
        FieldError.with(ClosureController.ANSWER, wrong),
        UUID.randomUUID().toString(),
        ErrorSummary.of(wrong));
  }
}
