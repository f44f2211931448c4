package org.candour.web.cases;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.common.Badge;

/** A deadline on the timeline, with its start date and the date on which it was met, if any. */
record Milestone(
    String name,
    String responsibleParty,
    Badge badge,
    Optional<LocalDate> from,
    Optional<LocalDate> opens,
    Optional<LocalDate> due,
    Optional<String> closed,
    Optional<LocalDate> met) {

  static Milestone of(StepDeadline due, StepStatus step, Instant now) {
    boolean done =
        due.state() == StepDeadline.State.MET || due.state() == StepDeadline.State.MET_LATE;
    return new Milestone(
        due.stepName(),
        DeadlineView.responsibleParty(due, due.responsiblePartyName()),
        Badge.of(due, now),
        due.calculation().map(r -> r.anchor().day()),
        due.opens().map(r -> r.day()),
        due.day(),
        due.closed(),
        done ? step.met().map(EventTime::day) : Optional.empty());
  }

  boolean hasDueDate() {
    return due.isPresent();
  }
}
