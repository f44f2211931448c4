package org.candour.engine.tasks;

import java.util.Optional;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.contacts.ContactPause;

/** What a pause in contact with the family does to a case's tasks. */
record ContactPauseTasks(CaseFile caseFile, Assessment assessment, Optional<ContactPause> pause) {
  /** The step of the task to check the pause. No real step has this id. */
  private static final String STEP = "check the pause";

  ContactPauseTasks(CaseFile caseFile, Assessment assessment) {
    this(caseFile, assessment, ContactPause.in(caseFile.journal()));
  }

  /** Whether a task is to contact the family now. Listing them is not, and goes on. */
  boolean holds(Task task) {
    return pause.isPresent()
        && task.kind() == Task.Kind.DO
        && assessment
            .stepDefinition(task.review(), task.step())
            .filter(step -> ContactPause.covers(step) && task.name().equals(step.taskName()))
            .isPresent();
  }

  /** Returns the task of checking the pause. It stays until the pause is changed or ended. */
  Optional<Task> check() {
    return pause
        .filter(
            open ->
                assessment.mistake().isEmpty()
                    && caseFile
                        .journal()
                        .active(RetentionEvent.RetentionEnded.class)
                        .findAny()
                        .isEmpty())
        .map(ContactPause::checkOn)
        .map(
            day ->
                new Task(
                    ReviewType.OF_CASE,
                    STEP,
                    Task.Kind.CHECK_PAUSE,
                    TaskOwner.BUSINESS_UNIT,
                    "Check whether the family can be approached",
                    new Task.Timing(
                        day,
                        Optional.of(LondonTime.startOf(day)),
                        Optional.of(Task.Due.endOf(day))),
                    Task.Rank.FIRST));
  }
}
