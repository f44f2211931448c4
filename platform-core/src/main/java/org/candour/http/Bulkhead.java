package org.candour.http;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Limits how many requests of one kind run at once on this node, and queues the rest fairly.
 *
 * <p>A free slot goes to the partnership with the fewest running requests, then to the user with
 * the fewest requests, then to the oldest request. A full queue drops a request of the partnership
 * and user with the most waiting, so a flood displaces only itself. Nothing is remembered of a
 * partnership or user without a request, so made-up ids use no memory.
 */
public final class Bulkhead {
  /** How many requests may run on the node, for one partnership and for one user, and may wait. */
  record Limits(int perNode, int perPartnership, int perUser, int waiting) {}

  enum State {
    WAITING,
    RUNNING,
    REFUSED,
    RELEASED
  }

  private final Limits limits;
  private final Permits running = new Permits();
  private final Permits waiting = new Permits();
  private long refusals;

  Bulkhead(Limits limits) {
    this.limits = limits;
  }

  /** One request's claim on a slot. Permits are compared by identity. */
  final class Permit {
    private final String partnership;
    private final String user;
    private final CountDownLatch decided = new CountDownLatch(1);
    private volatile State state = State.WAITING;

    private Permit(String partnership, String user) {
      this.partnership = partnership;
      this.user = user;
    }

    State state() {
      return state;
    }

    /** Waits for the slot. Returns false, and leaves the queue, if none is granted in time. */
    boolean await(Duration patience) {
      try {
        if (!decided.await(patience.toNanos(), TimeUnit.NANOSECONDS)) {
          refuse(this);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        refuse(this);
      }
      return state == State.RUNNING;
    }

    /** Gives the slot to the next request. Does nothing unless this permit holds one. */
    void release() {
      finish(this);
    }

    private void decide(State outcome) {
      state = outcome;
      decided.countDown();
    }
  }

  /** Joins the queue without blocking. The permit may already be running or refused. */
  synchronized Permit request(String partnership, String user) {
    Permit permit = new Permit(partnership, user);
    waiting.add(permit);
    grantNext();
    if (waiting.inOrder.size() > limits.waiting()) {
      refuse(newestOfLongestQueue());
    }
    return permit;
  }

  /** Returns how many requests are waiting now. */
  public synchronized int waiting() {
    return waiting.inOrder.size();
  }

  /** Returns how many requests have been refused since the node started. */
  public synchronized long refusals() {
    return refusals;
  }

  private synchronized void refuse(Permit permit) {
    if (waiting.remove(permit)) {
      refusals++;
      permit.decide(State.REFUSED);
    }
  }

  private synchronized void finish(Permit permit) {
    if (running.remove(permit)) {
      permit.state = State.RELEASED;
      grantNext();
    }
  }

  private void grantNext() {
    for (Optional<Permit> next = next(); next.isPresent(); next = next()) {
      waiting.remove(next.get());
      running.add(next.get());
      next.get().decide(State.RUNNING);
    }
  }

  /** Of equal permits, {@code min} returns the first, which is the oldest. */
  private Optional<Permit> next() {
    if (running.inOrder.size() >= limits.perNode()) {
      return Optional.empty();
    }
    return waiting.inOrder.stream()
        .filter(permit -> running.ofPartnership(permit) < limits.perPartnership())
        .filter(permit -> running.ofUser(permit) < limits.perUser())
        .min(
            Comparator.comparingInt(running::ofPartnership)
                .thenComparingInt(permit -> running.ofUser(permit) + waiting.ofUser(permit)));
  }

  private Permit newestOfLongestQueue() {
    return waiting.inOrder.stream()
        .reduce((older, newer) -> queueLength(newer) >= queueLength(older) ? newer : older)
        .orElseThrow();
  }

  private int queueLength(Permit permit) {
    return waiting.ofPartnership(permit) + waiting.ofUser(permit);
  }

  /** Permits in order of arrival, counted by partnership and by user. */
  private static final class Permits {
    private final List<Permit> inOrder = new ArrayList<>();
    private final Map<String, Integer> byPartnership = new HashMap<>();
    private final Map<String, Integer> byUser = new HashMap<>();

    void add(Permit permit) {
      inOrder.add(permit);
      byPartnership.merge(permit.partnership, 1, Integer::sum);
      byUser.merge(permit.user, 1, Integer::sum);
    }

    boolean remove(Permit permit) {
      if (!inOrder.remove(permit)) {
        return false;
      }
      decrement(byPartnership, permit.partnership);
      decrement(byUser, permit.user);
      return true;
    }

    int ofPartnership(Permit permit) {
      return byPartnership.getOrDefault(permit.partnership, 0);
    }

    int ofUser(Permit permit) {
      return byUser.getOrDefault(permit.user, 0);
    }

    private static void decrement(Map<String, Integer> counts, String key) {
      counts.computeIfPresent(key, (same, count) -> count == 1 ? null : count - 1);
    }
  }
}
