package org.candour.deploy.jobs;

import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.candour.application.common.cdi.SingletonBean;

/**
 * Makes long sweeps give way to requests, by pausing between partnerships so that all sweeps
 * together use about an eighth of the processors. Busy cores lengthen a visit, and so its pause. A
 * backlog of email is a sweep too, because writing the reminders costs more than finding them.
 *
 * <p>A lower thread priority would not spare the database. It would also stall a thread that holds
 * a row lock, a connection or a parse that requests wait for, whereas a pause holds nothing.
 */
@SingletonBean
public class SweepPacer {
  /** A sweep's first visits have no pause, so a small service never waits. */
  static final int UNPACED_VISITS = 10;

  private static final double SHARE_OF_PROCESSORS = 1.0 / 8;

  /** Well within a sweep's lease. */
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

  private final AtomicInteger sweeps = new AtomicInteger();
  private final int processors;

  @Inject
  public SweepPacer() {
    this(Runtime.getRuntime().availableProcessors());
  }

  SweepPacer(int processors) {
    this.processors = processors;
  }

  /** Visits all the items in order, unless the thread is interrupted. */
  public <T> void forEach(List<T> items, Consumer<T> visit) {
    forEachWhile(
        items,
        item -> {
          visit.accept(item);
          return true;
        });
  }

  /** Visits the items in order, until a visit returns false or the thread is interrupted. */
  <T> void forEachWhile(List<T> items, Predicate<T> visit) {
    try (Sweep sweep = new Sweep()) {
      for (T item : items) {
        if (!sweep.visit(() -> visit.test(item))) {
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Begins a sweep whose visits are not known in advance. */
  public Sweep begin() {
    return new Sweep();
  }

  /** One sweep, which has its part of the share until it is closed. */
  public final class Sweep implements AutoCloseable {
    private int visits;
    private Duration lastVisit = Duration.ZERO;

    private Sweep() {
      sweeps.incrementAndGet();
    }

    /** Pauses for the last visit, and makes the next. */
    public <T> T visit(Supplier<T> visit) throws InterruptedException {
      if (visits++ >= UNPACED_VISITS) {
        TimeUnit.NANOSECONDS.sleep(pauseAfter(lastVisit, sweeps.get()).toNanos());
      }
      long started = System.nanoTime();
      T result = visit.get();
      lastVisit = Duration.ofNanos(System.nanoTime() - started);
      return result;
    }

    @Override
    public void close() {
      sweeps.decrementAndGet();
    }
  }

  /** Returns the pause that keeps this many sweeps within their share. */
  Duration pauseAfter(Duration visit, int runningSweeps) {
    double processorsEach = processors * SHARE_OF_PROCESSORS / runningSweeps;
    double nanos = visit.toNanos() * Math.max(0, 1 / processorsEach - 1);
    return Duration.ofNanos(Math.min(Math.round(nanos), LONGEST_PAUSE.toNanos()));
  }
}
