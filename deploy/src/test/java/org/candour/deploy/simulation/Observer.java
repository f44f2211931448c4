package org.candour.deploy.simulation;

import org.candour.application.cases.CaseView;
import org.candour.engine.tasks.Task;

/** Watches a simulation, to check it or to count what happens in it. */
interface Observer {
  Observer NONE = new Observer() {};

  /** The case was referred or has changed, or time has passed. */
  default void changed(CaseState state) {}

  /** A person has opened the case. */
  default void opened(CaseView view) {}

  /** The task's owner has done it. */
  default void performed(Task task, CaseState before, CaseState after) {}
}
