package org.candour.application.common.store;

import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How long one request may wait for the database in all, however many statements and transactions
 * it takes. Time that the request spends on anything else does not count.
 *
 * <p>It belongs to the request's thread, because the driver's socket must see it. A thread without
 * one, such as a background job's, has only the limit on each wait.
 */
public final class DatabaseBudget implements AutoCloseable {
  private static final Duration ORDINARY = Duration.ofSeconds(15);

  /** An export or an import may rightly take many thousands of statements. */
  private static final Duration HEAVY = Duration.ofMinutes(5);

  private static final ThreadLocal<@Nullable DatabaseBudget> CURRENT = new ThreadLocal<>();

  private long allowedNanos;
  private long spentNanos;

  private DatabaseBudget(Duration allowed) {
    allowedNanos = allowed.toNanos();
  }

  /** Gives this thread a request's budget, until it is closed. */
  public static DatabaseBudget forRequest() {
    return of(ORDINARY);
  }

  /** Gives this thread a budget of any size, until it is closed. */
  public static DatabaseBudget of(Duration allowed) {
    DatabaseBudget budget = new DatabaseBudget(allowed);
    CURRENT.set(budget);
    return budget;
  }

  /** Raises this thread's budget to that of a heavy request. */
  public static void allowHeavy() {
    DatabaseBudget budget = CURRENT.get();
    if (budget != null) {
      budget.allowedNanos = HEAVY.toNanos();
    }
  }

  /** Returns how much longer this thread may wait, which is zero or less once it may not. */
  public static long remainingNanos() {
    DatabaseBudget budget = CURRENT.get();
    return budget == null ? Long.MAX_VALUE : budget.allowedNanos - budget.spentNanos;
  }

  /** Counts a wait that began at this {@link System#nanoTime} and has just ended. */
  public static void waitedSince(long begun) {
    DatabaseBudget budget = CURRENT.get();
    if (budget != null) {
      budget.spentNanos += System.nanoTime() - begun;
    }
  }

  /** Runs work whose waits neither count nor are cut short. */
  public static <T> T uncounted(Supplier<T> work) {
    DatabaseBudget budget = CURRENT.get();
    CURRENT.set(null);
    try {
      return work.get();
    } finally {
      CURRENT.set(budget);
    }
  }

  /** Runs work that counts as one wait, but is not cut short. */
  public static <T> T uninterrupted(Supplier<T> work) {
    long begun = System.nanoTime();
    try {
      return uncounted(work);
    } finally {
      waitedSince(begun);
    }
  }

  @Override
  public void close() {
    CURRENT.remove();
  }
}
