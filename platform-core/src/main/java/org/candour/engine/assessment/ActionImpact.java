package org.candour.engine.assessment;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.ActionPlanEvent.ImpactCheckBooked;
import org.candour.domain.journal.ActionPlanEvent.ImpactChecked;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.time.EventTime;
import org.candour.engine.validation.KnownEntry;

/**
 * An action's measure of success, and the checks of whether it changed practice.
 *
 * @param booking the check that is booked and has no result yet
 * @param checks the results, in order
 */
public record ActionImpact(Optional<Value> measure, Optional<Booking> booking, List<Check> checks) {

  public ActionImpact {
    checks = List.copyOf(checks);
  }

  /** The date and method of a check. */
  public record Booking(LocalDate on, Optional<Value> method) {}

  /** The result of a check. */
  public record Check(long sequence, EventTime when, ImpactChecked.Result result, Value evidence) {}

  static ActionImpact of(ActionAgreed agreed) {
    return new ActionImpact(
        Optional.ofNullable(agreed.answers().get(ActionAgreed.MEASURE)),
        Optional.empty(),
        List.of());
  }

  /** Applies an entry about the action. Reopening the action cancels its booking. */
  ActionImpact after(KnownEntry known) {
    JournalEvent event = known.event();
    if (event instanceof ActionPlanEvent.MeasureSet) {
      return new ActionImpact(
          Optional.ofNullable(event.answers().get(ActionAgreed.MEASURE)), booking, checks);
    }
    if (event instanceof ImpactCheckBooked booked) {
      Optional<Value> method = Optional.ofNullable(event.answers().get(ImpactCheckBooked.METHOD));
      return new ActionImpact(measure, Optional.of(new Booking(booked.on(), method)), checks);
    }
    if (event instanceof ImpactChecked checked) {
      List<Check> all = new ArrayList<>(checks);
      all.add(
          new Check(
              known.sequence(),
              known.happened(),
              checked.result(),
              event.answers().getOrDefault(ImpactChecked.EVIDENCE, new Value.NotKnown())));
      return new ActionImpact(
          measure,
          checked.next().map(day -> new Booking(day, booking.flatMap(Booking::method))),
          all);
    }
    return event instanceof ActionPlanEvent.ActionAnswered
        ? new ActionImpact(measure, Optional.empty(), checks)
        : this;
  }
}
