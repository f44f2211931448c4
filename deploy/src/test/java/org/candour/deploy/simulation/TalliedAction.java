package org.candour.deploy.simulation;

import java.time.LocalDate;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.candour.application.reporting.figures.Measure;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.time.ReportPeriod;

/** What the simulation did to one action, day by day. */
final class TalliedAction {
  enum State {
    OPEN,
    DONE,
    DROPPED
  }

  final String agency;

  /** What its owner says has become of it, which counts only once it is signed off. */
  State reported = State.OPEN;

  private final NavigableMap<LocalDate, LocalDate> due = new TreeMap<>();
  private final NavigableMap<LocalDate, State> states = new TreeMap<>();
  private final NavigableMap<LocalDate, ActionPlanEvent.ImpactChecked.Result> checks =
      new TreeMap<>();

  TalliedAction(String agency, LocalDate agreed, LocalDate by) {
    this.agency = agency;
    states.put(agreed, State.OPEN);
    due.put(agreed, by);
  }

  void became(State state, LocalDate day) {
    states.put(day, state);
  }

  /** A date that has been missed still counts. */
  void postponed(LocalDate day, LocalDate until) {
    if (!day.isAfter(due.lastEntry().getValue())) {
      due.put(day, until);
    }
  }

  void checked(LocalDate day, ActionPlanEvent.ImpactChecked.Result result) {
    checks.put(day, result);
  }

  /** Returns the result of its last check in a period. */
  Optional<ActionPlanEvent.ImpactChecked.Result> impact(ReportPeriod period) {
    return Optional.ofNullable(checks.floorKey(period.last()))
        .filter(period::contains)
        .map(checks::get);
  }

  LocalDate agreed() {
    return states.firstKey();
  }

  Optional<State> stateOn(LocalDate day) {
    return Optional.ofNullable(states.floorEntry(day)).map(Map.Entry::getValue);
  }

  /** Whether a measure counts it in a period that has run until {@code end}. */
  boolean counts(Measure measure, ReportPeriod period, LocalDate end) {
    Map.Entry<LocalDate, State> last = states.floorEntry(end);
    if (last == null) {
      return false;
    }
    LocalDate by = due.floorEntry(end).getValue();
    boolean pastDue = end.isAfter(by);
    return switch (measure) {
      case ACTIONS_COMPLETED -> last.getValue() == State.DONE && period.contains(last.getKey());
      case ACTIONS_ON_TIME, ACTIONS_LATE ->
          counts(Measure.ACTIONS_COMPLETED, period, end)
              && last.getKey().isAfter(by) == (measure == Measure.ACTIONS_LATE);
      case ACTIONS_NOT_COMPLETED ->
          last.getValue() == State.DROPPED && period.contains(last.getKey());
      case ACTIONS_OPEN -> last.getValue() == State.OPEN && !pastDue;
      case ACTIONS_OVERDUE -> last.getValue() == State.OPEN && pastDue;
      case IMPACT_CHECKED -> impact(period).isPresent();
      default -> false;
    };
  }

  @Override
  public String toString() {
    return states + ", due " + due + ", checked " + checks;
  }
}
