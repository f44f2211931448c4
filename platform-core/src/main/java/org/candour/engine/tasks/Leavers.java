package org.candour.engine.tasks;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;

/**
 * Passes on the tasks that were given by name to a person who no longer has any role, or who has
 * had to leave the case.
 *
 * @param excluded the people to whom the case is closed, as by a conflict of interest
 */
record Leavers(Appointments appointments, Set<PersonId> excluded, Instant now) {

  /** Whether the owner is a named person who has left. */
  private boolean includes(TaskOwner owner) {
    return owner.isPerson()
        && appointments
            .at(now)
            .on(LondonTime.dayOf(now))
            .noneMatch(held -> owner.is(held.person()) && !excluded.contains(held.person()));
  }

  /**
   * Returns the task with its current owner. Nobody comments in a leaver's place, and a publication
   * goes back to the owner of its step.
   */
  Optional<Task> reassign(Task task) {
    if (!includes(task.owner())) {
      return Optional.of(task);
    }
    return switch (task.kind()) {
      case COMMENT, RELEASE -> Optional.empty();
      case SIGN_OFF_REPORT ->
          Optional.of(
              forBusinessUnit(task, Task.Kind.CHANGE_REPORT, "Send the report to another signer"));
      default -> Optional.of(forBusinessUnit(task, task.kind(), task.name()));
    };
  }

  private static Task forBusinessUnit(Task task, Task.Kind kind, String name) {
    return new Task(
        task.review(),
        task.step(),
        kind,
        TaskOwner.BUSINESS_UNIT,
        name,
        task.timing(),
        task.rank());
  }
}
