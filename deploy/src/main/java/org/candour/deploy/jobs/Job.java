package org.candour.deploy.jobs;

import java.time.Duration;
import java.util.logging.Level;

/**
 * A periodic background job. {@link JobScheduler} runs every CDI bean that implements it.
 *
 * <p>A job runs on every node, on a thread of its own. One that must run on a single node at a time
 * takes a lease in {@link #run()}.
 *
 * <p>An idle run must not cost more as partnerships are added. For a queue, add a query to {@code
 * PendingWorkRepository}. For work that follows from changes or the date, extend {@link SweepJob},
 * as {@link SummaryJob} does. {@code IdleJobsTest} counts each job's statements, and fails until a
 * new job is among them.
 */
public interface Job {
  /** Returns the name used in the log. */
  String name();

  /** Returns the delay between the end of one run and the start of the next. */
  Duration interval();

  /** Runs once. An exception is logged, and the job runs again after its interval. */
  void run();

  /** Returns the delay before the first run. */
  default Duration initialDelay() {
    return interval();
  }

  /** Returns whether the job is scheduled. Called once, at startup. */
  default boolean isEnabled() {
    return true;
  }

  /** Returns how many runs may be under way at once on a node. */
  default int workers() {
    return 1;
  }

  /**
   * Returns whether the job's threads, and the programs that they start, get little of a busy core.
   * This suits long computation outside transactions, where no request waits for the thread.
   */
  default boolean hasLowPriority() {
    return false;
  }

  /** Returns the level at which a failed run is logged. */
  default Level failureLevel() {
    return Level.WARNING;
  }
}
