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

  Optional<StepDeadline> of(StepStatus standing) {
    return standing
        .ladder()
        .filter(at -> standing.state() == State.WITH_LADDER)
        .flatMap(at -> at.deadline(facts, calendar).map(time -> due(standing.step(), at, time)));
  }

  private StepDeadline due(Step step, EscalationPosition at, DeadlineCalculation time) {
    Owner owner = at.settles(facts).orElseThrow();
    String says =
        time.words()
            + ". Counted from the date the disagreement was escalated to "
            + owner.name()
            + ".";
    return new StepDeadline(
        review.id(),
        step.id(),
        "Settle the disagreement: " + step.name(),
        at.rule(facts),
        owner.code(),
        owner.name(),
        false,
        time.isLate(about) ? StepDeadline.State.OVERDUE : StepDeadline.State.OPEN,
        Optional.of(time),
        Optional.empty(),
        Optional.of(time.tooLateFrom()),
        says,
        at.place(),
        Optional.empty(),
        Optional.empty());
  }
}
