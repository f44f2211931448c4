package org.candour.engine.summary;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.time.DueDates;

/**
 * An action without its text.
 *
 * @param recommendation the id of the recommendation that it answers
 * @param agency the id of its owner; empty for an imported action whose owner is not one agency
 * @param dates empty for an imported action without a date
 * @param done when it was signed off, or the day that an import gave, if any
 * @param effect the result of the latest check of its impact
 * @param since the day from which these values have applied
 * @param earlier its values before that day; empty back to the day on which it was agreed
 */
public record ActionSummary(
    String id,
    boolean imported,
    Optional<String> recommendation,
    String agency,
    Optional<DueDates> dates,
    Status status,
    Optional<LocalDate> done,
    Optional<Effect> effect,
    LocalDate since,
    Optional<ActionSummary> earlier) {

  /** The progress of an action. The constants' names are stored. */
  public enum Status {
    NOT_STARTED("Not started"),
    IN_PROGRESS("In progress"),
    /** Imported as done, which needs no sign-off in this service. */
    REPORTED_DONE("Reported as done"),
    COMPLETED("Completed"),
    CLOSED("Closed, not completed"),
    /** Imported without a status. */
    NOT_RECORDED("Not recorded"),
    /** Its owner says that it cannot be completed. Never the status of an imported action. */
    CLOSURE_REQUESTED("Closure awaiting sign-off"),
    /** Its owner says that it is done. Never the status of an imported action. */
    AWAITING_SIGN_OFF("Awaiting sign-off");

    private final String label;

    Status(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }

    public boolean isOpen() {
      return this == NOT_STARTED || this == IN_PROGRESS || awaitsSignOff();
    }

    public boolean awaitsSignOff() {
      return this == CLOSURE_REQUESTED || this == AWAITING_SIGN_OFF;
    }
  }

  /** The result of a check of an action's impact. */
  public record Effect(ActionPlanEvent.ImpactChecked.Result result, LocalDate checked) {}

  public LocalDate agreed() {
    return earlier.map(ActionSummary::agreed).orElse(since);
  }

  /** Returns the date that it is measured against. */
  public Optional<LocalDate> due() {
    return dates.map(DueDates::binding);
  }

  /** Returns the day on which it was closed without being completed. */
  public Optional<LocalDate> dropped() {
    return status == Status.CLOSED
        ? earlier.flatMap(ActionSummary::dropped).or(() -> Optional.of(since))
        : Optional.empty();
  }

  public boolean isDone() {
    return status == Status.REPORTED_DONE || status == Status.COMPLETED;
  }

  public boolean isOpen() {
    return status.isOpen();
  }

  public boolean isOverdue(LocalDate day) {
    return isOpen() && dates.filter(due -> due.isOverdue(day)).isPresent();
  }

  /** Returns whether it was done by its due date; empty unless both dates are known. */
  public Optional<Boolean> onTime() {
    return done.flatMap(day -> dates.map(due -> !due.isOverdue(day)));
  }

  /** Returns the action as it was at the end of a day; empty if it was agreed later. */
  public Optional<ActionSummary> asAt(LocalDate day) {
    return since.isAfter(day) ? earlier.flatMap(before -> before.asAt(day)) : Optional.of(this);
  }

  /** Returns these values as the later ones of the imported action that this one took over. */
  public ActionSummary continuing(ActionSummary past) {
    return new ActionSummary(
        past.id,
        false,
        past.recommendation,
        agency,
        dates,
        status,
        done,
        effect.or(past::effect),
        since,
        Optional.of(earlier.map(before -> before.continuing(past)).orElse(past)));
  }

  /** Returns this action, under its own id, with the time for which it was an imported one. */
  public ActionSummary precededBy(ActionSummary past) {
    return continuing(past.identifiedAs(this));
  }

  private ActionSummary identifiedAs(ActionSummary live) {
    return new ActionSummary(
        live.id,
        false,
        live.recommendation,
        agency,
        dates,
        status,
        done,
        effect,
        since,
        earlier.map(before -> before.identifiedAs(live)));
  }

  /** Returns whether the values are the same, whenever they applied. */
  boolean hasValuesOf(ActionSummary other) {
    return List.of(recommendation, agency, dates, status, done, effect)
        .equals(
            List.of(
                other.recommendation,
                other.agency,
                other.dates,
                other.status,
                other.done,
                other.effect));
  }
}
