package org.candour.application.reporting.board;

import org.candour.domain.pathway.MeetingTask;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.tasks.Task;

/** Says which of a review's tasks a step depends on. */
record StepDependencies(ReviewType type) {

  boolean comesBefore(Task task, String step) {
    return prepares(task, step) || (task.kind().isStep() && type.precedes(task.step(), step));
  }

  /** Whether the task books the step's meeting, or finishes the report that the step sends. */
  boolean prepares(Task task, String step) {
    if (task.kind() == Task.Kind.SIGN_OFF_REPORT || task.kind() == Task.Kind.CHANGE_REPORT) {
      return type.report().filter(report -> report.sentAt().contains(step)).isPresent();
    }

    return type.step(task.step()).orElse(null) instanceof Step.Obligation duty
        && duty.completedBy(MeetingTask.Kind.BOOKING).filter(step::equals).isPresent();
  }
}
