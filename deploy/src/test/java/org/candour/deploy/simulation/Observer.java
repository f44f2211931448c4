package org.candour.deploy.simulation;

import org.candour.application.cases.CaseView;
import org.candour.engine.tasks.Task;

/** Watches a simulation, to check it or to count what happens in it. */
interface Observer {

  /** The case was referred or has changed, or time has passed. */
  void changed(CaseState state);

  /** A person has read their list, and opened the case. */
  void opened(TaskList list, CaseView view);

  /** The task's owner has done it. */
  void performed(Task task, CaseState before, CaseState after);
}
