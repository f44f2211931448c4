package org.candour.engine.tasks;

import java.time.Instant;
import java.util.Optional;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.time.LondonTime;

/**
 * A task on a document, with the entry that asked for it. Asking again gives the same task a new
 * cause.
 */
public record RequestedTask(Task task, JournalEntry cause) {
  static RequestedTask of(
      JournalEntry cause,
      ReviewStepKey key,
      Task.Kind kind,
      TaskOwner owner,
      String name,
      Optional<Task.Due> due) {
    Task.Timing timing =
        new Task.Timing(LondonTime.dayOf(cause.metadata().recorded()), Optional.empty(), due);
    return new RequestedTask(
        new Task(key.review(), key.step(), kind, owner, name, timing, Task.Rank.FIRST), cause);
  }

  /** Returns a key that changes when the task is asked for again. */
  public String code() {
    return task.code() + "/" + cause.sequence();
  }

  RequestedTask notBefore(Optional<Instant> from) {
    return new RequestedTask(task.notBefore(from), cause);
  }
}
