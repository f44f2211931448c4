package org.candour.engine.tasks;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/**
 * Dates the work of sending a report again, after a correction or a new decision. The policy's
 * deadline was met by the first sending, so this is a target, and is never counted as late.
 */
record ResendingTarget(CaseFile caseFile, ReviewStatus review) {
  private static final int WORKING_DAYS = 5;

  /** Empty unless a step that had sent the report is open again, with no date of its own. */
  Optional<Task.Due> of(StepStatus status) {
    String step = status.step().id();
    if (status.state() != StepStatus.State.OPEN
        || review.retired().stream().noneMatch(was -> was.step().id().equals(step))
        || TaskFactory.due(status.due()).isPresent()) {
      return Optional.empty();
    }
    return review.type().report().stream()
        .filter(report -> report.sentAt().contains(step))
        .flatMap(report -> report.decisions().stream())
        .flatMap(id -> review.step(id).flatMap(StepStatus::met).stream())
        .map(EventTime::day)
        .max(LocalDate::compareTo)
        .map(this::after);
  }

  Task.Due after(LocalDate day) {
    return new Task.Due(LondonTime.endOf(caseFile.calendar().after(day, WORKING_DAYS)), true, "");
  }
}
