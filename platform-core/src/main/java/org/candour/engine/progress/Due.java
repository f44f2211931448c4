package org.candour.engine.progress;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.Optional;
import org.candour.rule.Rule;
import org.candour.time.At;
import org.candour.time.Barred;
import org.candour.time.Civil;
import org.candour.time.Limit;
import org.candour.time.Reckoning;
import org.candour.time.When;

/**
 * One thing that is due: who owes it, by when, counted from what.
 *
 * @param owes the code of who owes it; for each involved agency, the agency
 * @param owesName the same in words
 * @param reckoning how the day was counted; empty while what it counts from has not happened, or
 *     where no clock is set
 * @param opens the other end of a window: not sooner than this
 * @param says the whole in words, also when there is no date
 * @param anchorPlace the entry it is counted from, 0 for none: with the due moment it names the
 *     occurrence
 * @param extendedFrom the day before it was extended
 * @param barred the days on which it may not be done
 * @param met when it was met; empty while it is not
 * @param nobody that there is nobody to do it, in words; empty where there is somebody
 */
public record Due(
    String review,
    String step,
    String stepName,
    Rule rule,
    String owes,
    String owesName,
    boolean target,
    State state,
    Optional<Reckoning> reckoning,
    Optional<Reckoning> opens,
    Optional<Instant> dueBefore,
    String says,
    long anchorPlace,
    Optional<LocalDate> extendedFrom,
    Optional<Barred> barred,
    Optional<When> met,
    Optional<String> nobody) {
  /** Something due that nobody has done. */
  public Due(
      String review,
      String step,
      String stepName,
      Rule rule,
      String owes,
      String owesName,
      boolean target,
      State state,
      Optional<Reckoning> reckoning,
      Optional<Reckoning> opens,
      Optional<Instant> dueBefore,
      String says,
      long anchorPlace,
      Optional<LocalDate> extendedFrom,
      Optional<Barred> barred) {
    this(
        review,
        step,
        stepName,
        rule,
        owes,
        owesName,
        target,
        state,
        reckoning,
        opens,
        dueBefore,
        says,
        anchorPlace,
        extendedFrom,
        barred,
        Optional.empty(),
        Optional.empty());
  }

  /** Soonest first; what has no date yet comes last. */
  public static final Comparator<Due> SOONEST =
      Comparator.comparing(d -> d.dueBefore().orElse(Instant.MAX));

  /** Where it is. */
  public enum State {
    /** What it counts from has not happened. */
    NOT_YET_RUNNING,
    OPEN,
    OVERDUE,
    MET,
    MET_LATE,
    /** One time of several that passed without it, and that nobody can make up for. */
    MISSED,
    /** Its step was never begun and is no longer asked. */
    NO_LONGER_ASKED
  }

  /** The agency that owes it, where each agency answers separately. */
  public Optional<String> agency() {
    return owes.startsWith("agency:")
        ? Optional.of(owes.substring("agency:".length()))
        : Optional.empty();
  }

  /** Whether somebody still owes it. */
  public boolean isOpen() {
    return state == State.OPEN || state == State.OVERDUE || state == State.NOT_YET_RUNNING;
  }

  /** The same with when it was met. */
  Due met(Optional<When> when) {
    return with(when, nobody);
  }

  /** The same, saying where there is nobody left to do it. */
  Due owedBy(Responsible responsible) {
    return isOpen() ? with(met, responsible.nobody(owes)) : this;
  }

  private Due with(Optional<When> when, Optional<String> left) {
    return new Due(
        review,
        step,
        stepName,
        rule,
        owes,
        owesName,
        target,
        state,
        reckoning,
        opens,
        dueBefore,
        says,
        anchorPlace,
        extendedFrom,
        barred,
        when,
        left);
  }

  /** How late it was met, or is by now, in the unit of its limit; empty where it is in time. */
  public Optional<String> late(Instant now) {
    return state == State.MET_LATE
        ? met.flatMap(this::lateAt)
        : state == State.OVERDUE ? lateAt(new At(now)) : Optional.empty();
  }

  /** How late it would be at this time, in the unit of its limit: "1 working day". */
  public Optional<String> lateAt(When when) {
    return dueBefore.flatMap(
        before ->
            reckoning.flatMap(its -> new Lateness(unit(its), before, its.calendar()).at(when)));
  }

  /** Which day of how many it is: "Day 14 of 15 working days"; empty where that says nothing. */
  public Optional<String> dayOf(Instant now) {
    return state != State.OPEN
        ? Optional.empty()
        : day().flatMap(last -> reckoning.flatMap(r -> Lateness.dayOf(r, last, Civil.dayOf(now))));
  }

  /** More time is given to the end of a day, so what ran to the hour does so no more. */
  private Optional<Limit> unit(Reckoning its) {
    return Optional.of(its.limit()).filter(limit -> !limit.toTheMoment() || extendedFrom.isEmpty());
  }

  /** Why no work is done on its last day; empty where it is a working day. */
  public Optional<String> closed() {
    return day().flatMap(day -> reckoning.flatMap(r -> r.calendar().closed(day)));
  }

  /** The last day on which it is in time. */
  public Optional<LocalDate> day() {
    return dueBefore.map(before -> Civil.dayOf(before.minusNanos(1000)));
  }
}
