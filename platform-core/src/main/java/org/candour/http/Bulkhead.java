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
  private final Map<String, Share> partnerships = new HashMap<>();
  private final Map<String, Share> users = new HashMap<>();

  /** In order of arrival. */
  private final List<Permit> waiting = new ArrayList<>();

  private int running;
  private long refusals;

  Bulkhead(Limits limits) {
    this.limits = limits;
  }

  /** One request's claim on a slot. Permits are compared by identity. */
  final class Permit {
    private final Share partnership;
    private final Share user;
    private final CountDownLatch decided = new CountDownLatch(1);
    private volatile State state = State.WAITING;

    private Permit(Share partnership, Share user) {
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
    Permit permit =
        new Permit(
            partnerships.computeIfAbsent(partnership, Share::new),
            users.computeIfAbsent(user, Share::new));
    waiting.add(permit);
    count(permit, 1, 0);
    grantNext();
    if (waiting.size() > limits.waiting()) {
      refuse(newestOfLongestQueue());
    }
    return permit;
  }

  /** Returns how many requests are waiting now. */
  public synchronized int waiting() {
    return waiting.size();
  }

  /** Returns how many requests have been refused since the node started. */
  public synchronized long refusals() {
    return refusals;
  }

  private synchronized void refuse(Permit permit) {
    if (waiting.remove(permit)) {
      count(permit, -1, 0);
      refusals++;
      permit.decide(State.REFUSED);
    }
  }

  private synchronized void finish(Permit permit) {
    if (permit.state == State.RUNNING) {
      count(permit, 0, -1);
      permit.state = State.RELEASED;
      grantNext();
    }
  }

  private void grantNext() {
    for (Optional<Permit> next = next(); next.isPresent(); next = next()) {
      waiting.remove(next.get());
      count(next.get(), -1, 1);
      next.get().decide(State.RUNNING);
    }
  }

  /** Of equal permits, {@code min} returns the first, which is the oldest. */
  private Optional<Permit> next() {
    if (running >= limits.perNode()) {
      return Optional.empty();
    }
    return waiting.stream()
        .filter(permit -> permit.partnership.running < limits.perPartnership())
        .filter(permit -> permit.user.running < limits.perUser())
        .min(
            Comparator.<Permit>comparingInt(permit -> permit.partnership.running)
                .thenComparingInt(permit -> permit.user.requests()));
  }

  private Permit newestOfLongestQueue() {
    return waiting.stream()
        .reduce((older, newer) -> queueLength(newer) >= queueLength(older) ? newer : older)
        .orElseThrow();
  }

  private static int queueLength(Permit permit) {
    return permit.partnership.waiting + permit.user.waiting;
  }

  private void count(Permit permit, int moreWaiting, int moreRunning) {
    running += moreRunning;
    permit.partnership.add(moreWaiting, moreRunning, partnerships);
    permit.user.add(moreWaiting, moreRunning, users);
  }

  /**
   * The requests of one partnership or one user. A permit holds its two shares, because an
   * overloaded node compares every waiting permit whenever a request arrives or ends.
   */
  private static final class Share {
    private final String name;
    private int waiting;
    private int running;

    Share(String name) {
      this.name = name;
    }

    int requests() {
      return waiting + running;
    }

    void add(int moreWaiting, int moreRunning, Map<String, Share> inUse) {
      waiting += moreWaiting;
      running += moreRunning;
      if (requests() == 0) {
        inUse.remove(name);
      }
    }
  }
}
