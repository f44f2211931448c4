package org.candour.engine.assessment;

import java.time.Instant;
import java.util.Optional;
import org.candour.domain.criteria.Facts;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.assessment.StepStatus.State;

/**
 * Calculates the deadline by which a disagreement's current escalation level must settle or
 * escalate it.
 */
record EscalationDeadlines(
    ReviewJournalIndex review, Facts facts, WorkingCalendar calendar, Instant about) {

  Optional<StepDeadline> of(StepStatus status) {
    return status
        .escalation()
        .filter(position -> status.state() == State.WITH_LADDER)
        .flatMap(
            position ->
                position.deadline(facts, calendar).map(time -> due(status.step(), position, time)));
  }

  private StepDeadline due(Step step, EscalationPosition position, DeadlineCalculation time) {
    Owner owner = position.settles(facts).orElseThrow();
    String message =
        time.displayText()
            + ". Counted from the date the disagreement was escalated to "
            + owner.name()
            + ".";
    return new StepDeadline(
        new StepDeadline.Requirement(
            review.id(),
            step.id(),
            "Settle the disagreement: " + step.name(),
            position.rule(facts),
            false),
        StepDeadline.Party.of(owner.code(), owner.name()),
        StepDeadline.Basis.of(Optional.of(time), position.sequence()),
        Optional.of(time.tooLateFrom()),
        message,
        time.isLate(about) ? StepDeadline.State.OVERDUE : StepDeadline.State.OPEN,
        Optional.empty());
  }
}
