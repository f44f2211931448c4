package org.candour.application.common.projection;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.CaseProgress;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.LazyList;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.tasks.Chase;
import org.candour.engine.tasks.Task;

/**
 * A case with what the engine derives from it. A command passes it to every projection and
 * listener, so that nothing is derived twice.
 *
 * @param tasks all its tasks, which may be derived on first use
 */
public record DerivedCase(CaseFile caseFile, Assessment assessment, List<Task> tasks) {
  public DerivedCase(CaseFile caseFile, Assessment assessment) {
    this(caseFile, assessment, new LazyList<>(new CaseTasks(caseFile, assessment)::all));
  }

  /** Returns a copy with the case's final reference, which no task depends on. */
  public DerivedCase withReference(String reference) {
    return new DerivedCase(caseFile, assessment.withReference(reference), tasks);
  }

  /** Returns the tasks that decide who is emailed, which no target of the business unit changes. */
  public List<Task> tasksWithoutTargets() {
    return new CaseTasks(caseFile, assessment).withoutTargets(tasks);
  }

  /** Returns the date by which the task with this code has been promised, until it passes. */
  public Optional<LocalDate> promiseFor(String code, LocalDate today) {
    return Chase.promiseFor(code, caseFile, assessment, tasks, today);
  }

  /** Derives the rows of the reviews and tasks. */
  public CaseProgress progress() {
    return new ProgressProjector(caseFile, assessment).project(tasks);
  }
}
