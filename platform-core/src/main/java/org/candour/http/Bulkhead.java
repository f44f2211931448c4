package org.candour.http;

import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Limits how many heavy requests run at once on this node. A rate limit alone lets a burst of
 * exports fill the heap. No partnership can take every slot, and no user all of a partnership's.
 */
@ApplicationScoped
public class Bulkhead {
  static final int PER_NODE = 4;
  static final int PER_PARTNERSHIP = 2;

  /** A waiting request occupies one of the server's 200 threads. */
  static final int WAITING_PER_PARTNERSHIP = 40;

  private static final int WAITING_PER_NODE = 100;

  /**
   * No method may be declared {@code synchronized}: the CDI proxy copies the modifier, and a
   * waiting request would keep the proxy locked against the release that it waits for.
   */
  private final Object lock = new Object();

  private final List<Permit> running = new ArrayList<>();
  private final List<Permit> waiting = new ArrayList<>();

  /** One request's claim on a slot. Permits are compared by identity. */
  static final class Permit {
    private final String partnership;
    private final String user;

    private Permit(String partnership, String user) {
      this.partnership = partnership;
      this.user = user;
    }
  }

  /** Waits for a slot, first come first served; empty if none is free in time. */
  Optional<Permit> acquire(String partnership, String user, Duration patience) {
    Permit permit = new Permit(partnership, user);
    synchronized (lock) {
      waiting.add(permit);
      try {
        boolean queueIsFull =
            waiting.size() > WAITING_PER_NODE
                || count(waiting, partnership) > WAITING_PER_PARTNERSHIP;
        long deadline = System.nanoTime() + (queueIsFull ? 0 : patience.toNanos());
        while (!isNext(permit)) {
          long left = deadline - System.nanoTime();
          if (left <= 0) {
            return Optional.empty();
          }
          TimeUnit.NANOSECONDS.timedWait(lock, left);
        }
        running.add(permit);
        return Optional.of(permit);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return Optional.empty();
      } finally {
        waiting.remove(permit);
        lock.notifyAll();
      }
    }
  }

  void release(Permit permit) {
    synchronized (lock) {
      running.remove(permit);
      lock.notifyAll();
    }
  }

  private boolean isNext(Permit permit) {
    return waiting.stream().filter(this::hasRoom).findFirst().equals(Optional.of(permit));
  }

  private boolean hasRoom(Permit permit) {
    return running.size() < PER_NODE
        && count(running, permit.partnership) < PER_PARTNERSHIP
        && running.stream().noneMatch(other -> other.user.equals(permit.user));
  }

  private static long count(List<Permit> permits, String partnership) {
    return permits.stream().filter(permit -> permit.partnership.equals(partnership)).count();
  }
}
