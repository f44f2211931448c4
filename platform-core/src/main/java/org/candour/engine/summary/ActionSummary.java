package org.candour.engine.summary;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.ActionPlanEvent;

/**
 * An action without its text.
 *
 * @param recommendation the id of the recommendation that it answers
 * @param agency the id of its owner; empty for an imported action whose owner is not one agency
 * @param due empty for an imported action without a date
 * @param done when it was reported as done; an imported action can be done without a date
 * @param effect the result of the latest check of its impact
 * @param since the day from which these values have applied
 * @param earlier its values before that day; empty back to the day on which it was agreed
 */
public record ActionSummary(
    String id,
    boolean imported,
    Optional<String> recommendation,
    String agency,
    Optional<LocalDate> due,
    Status status,
    Optional<LocalDate> done,
    Optional<Effect> effect,
    LocalDate since,
    Optional<ActionSummary> earlier) {

  /** The progress of an action. The constants' names are stored. */
  public enum Status {
    NOT_STARTED("Not started"),
    IN_PROGRESS("In progress"),
    /** Not signed off in this service. No imported action gets further than this. */
    REPORTED_DONE("Reported as done"),
    COMPLETED("Completed"),
    CLOSED("Closed, not completed"),
    /** Imported without a status. */
    NOT_RECORDED("Not recorded");

    private final String label;

    Status(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }

    public boolean isOpen() {
      return this == NOT_STARTED || this == IN_PROGRESS;
    }
  }

  /** The result of a check of an action's impact. */
  public record Effect(ActionPlanEvent.ImpactChecked.Result result, LocalDate checked) {}

  public LocalDate agreed() {
    return earlier.map(ActionSummary::agreed).orElse(since);
  }

  public boolean isDone() {
    return status == Status.REPORTED_DONE || status == Status.COMPLETED;
  }

  public boolean isOpen() {
    return status.isOpen();
  }

  public boolean isOverdue(LocalDate day) {
    return isOpen() && due.filter(day::isAfter).isPresent();
  }

  /** Returns whether it was done by its due date; empty unless both dates are known. */
  public Optional<Boolean> onTime() {
    return done.flatMap(day -> due.map(last -> !day.isAfter(last)));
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
        due,
        status,
        done,
        effect,
        since,
        Optional.of(earlier.map(before -> before.continuing(past)).orElse(past)));
  }

  /** Returns this action, under its own id, with the time for which it was an open imported one. */
  public ActionSummary openSince(ActionSummary past) {
    return continuing(
        new ActionSummary(
            id,
            false,
            recommendation,
            past.agency,
            past.due,
            past.status,
            past.done,
            Optional.empty(),
            past.agreed(),
            Optional.empty()));
  }

  /** Returns whether the values are the same, whenever they applied. */
  boolean hasValuesOf(ActionSummary other) {
    return List.of(recommendation, agency, due, status, done, effect)
        .equals(
            List.of(
                other.recommendation,
                other.agency,
                other.due,
                other.status,
                other.done,
                other.effect));
  }
}
