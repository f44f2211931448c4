package org.candour.engine.tasks;

import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.form.FieldKind;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/** Says whether what a task works on has yet to arrive, from how the policy links its steps. */
record TaskInputs(ReviewStatus review) {
  boolean areMissing(Task task) {
    Optional<String> meeting = PackTask.papersFor(task, review);
    if (meeting.isPresent()) {
      return returns()
          .filter(returns -> !review.type().precedes(meeting.get(), returns.step().id()))
          .anyMatch(
              returns -> returns.state() == StepStatus.State.OPEN && returns.byAgency().isEmpty());
    }
    return review
        .type()
        .step(task.step())
        .filter(
            step ->
                task.kind() == Task.Kind.BOOK_AHEAD
                    ? awaitsDraft(step)
                    : task.kind() == Task.Kind.DO && awaitsReturns(step))
        .isPresent();
  }

  /** A meeting that is to consider a document has nothing to consider until that is written. */
  private boolean awaitsDraft(Step decision) {
    return prerequisites(decision)
        .filter(earlier -> !earlier.isDone())
        .map(StepStatus::step)
        .anyMatch(
            earlier ->
                earlier instanceof Step.Obligation duty
                    && !(duty.owner() instanceof Owner.ByAgency)
                    && duty.requests().isEmpty()
                    && duty.completion().meetingTask().isEmpty()
                    && duty.askedQuestions().stream()
                        .anyMatch(question -> question.field().kind() == FieldKind.DOCUMENT));
  }

  /** A duty works on returns if it follows their request, and is needed for the same decision. */
  private boolean awaitsReturns(Step step) {
    return step instanceof Step.Obligation duty
        && duty.guard().neededUntil().isPresent()
        && duty.recipients().isEmpty()
        && !duty.items().concernsContacts()
        && duty.completion().meetingTask().isEmpty()
        && prerequisites(duty)
            .flatMap(this::requestedBy)
            .filter(
                returns -> returns.step().guard().neededUntil().equals(duty.guard().neededUntil()))
            .anyMatch(returns -> !returns.isDone() && returns.byAgency().isEmpty());
  }

  private Stream<StepStatus> requestedBy(StepStatus request) {
    return request.step() instanceof Step.Obligation duty
        ? duty.requests().flatMap(review::step).stream()
        : Stream.empty();
  }

  private Stream<StepStatus> returns() {
    return review.steps().stream().filter(status -> review.type().asksForReturn(status.step()));
  }

  private Stream<StepStatus> prerequisites(Step step) {
    return step.guard().prerequisites().flatMap(after -> review.step(after.step()).stream());
  }
}
