package org.candour.engine.assessment;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ActionPlanEvent.ActionChanged;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.validation.KnownEntry;

/**
 * The latest request by an action's owner for a later due date.
 *
 * @param asked the day on which it was recorded
 * @param refusal why the business unit declined it
 */
public record TimeRequest(
    LocalDate until, LocalDate asked, Value reason, State state, Optional<Value> refusal) {

  /** What has come of a request. */
  public enum State {
    PENDING,
    AGREED,
    DECLINED
  }

  /** Returns the request after an entry about an action. A change of agency ends it. */
  static Optional<TimeRequest> after(ActionStatus before, KnownEntry known) {
    JournalEvent event = known.event();
    Optional<Value> reason = Optional.ofNullable(event.answers().get(ActionChanged.REASON));
    if (event instanceof ActionPlanEvent.ActionTimeRequested request) {
      return Optional.of(
          new TimeRequest(
              request.until(),
              LondonTime.dayOf(known.entry().metadata().recorded()),
              reason.orElseGet(Value.NotKnown::new),
              State.PENDING,
              Optional.empty()));
    }
    if (event instanceof ActionPlanEvent.ActionTimeDeclined) {
      return before.timeRequest().map(request -> request.answered(State.DECLINED, reason));
    }
    if (event instanceof ActionChanged change && !change.agency().equals(before.agency())) {
      return Optional.empty();
    }
    if (event instanceof ActionChanged change && change.dueOn().isAfter(before.by())) {
      return before
          .pendingTimeRequest()
          .map(request -> request.answered(State.AGREED, Optional.empty()));
    }
    // A reopened action starts without the request that lapsed when it was reported as ended.
    return before.timeRequest().filter(request -> before.state().isOpen());
  }

  private TimeRequest answered(State answer, Optional<Value> why) {
    return new TimeRequest(until, asked, reason, answer, why);
  }
}
