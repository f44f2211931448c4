package org.candour.edge;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * In-memory token buckets: each request takes a token, and an empty bucket rejects. Every node has
 * its own, and a restart refills them. Full buckets are evicted.
 */
final class Buckets {
  private static final int MANY = 10_000;

  /** When each bucket will be full again. */
  private final Map<String, Instant> fullAt = new HashMap<>();

  private int forgetAt = MANY;

  /**
   * Takes a token from a bucket.
   *
   * @param holds the capacity of the bucket
   * @param one the time it takes to refill one token
   * @return how long to wait if the bucket is empty
   */
  synchronized Optional<Duration> take(String bucket, int holds, Duration one, Instant now) {
    Instant full = fullAt.getOrDefault(bucket, now);
    Instant after = (full.isAfter(now) ? full : now).plus(one);
    Instant latest = now.plus(one.multipliedBy(holds));
    if (after.isAfter(latest)) {
      return Optional.of(Duration.between(latest, after));
    }
    fullAt.put(bucket, after);
    forget(now);
    return Optional.empty();
  }

  /** Returns an unused token to its bucket. */
  synchronized void giveBack(String bucket, Duration one) {
    fullAt.computeIfPresent(bucket, (its, full) -> full.minus(one));
  }

  private void forget(Instant now) {
    if (fullAt.size() >= forgetAt) {
      fullAt.values().removeIf(full -> !full.isAfter(now));
      forgetAt = Math.max(MANY, 2 * fullAt.size());
    }
  }

  synchronized int size() {
    return fullAt.size();
  }
}
