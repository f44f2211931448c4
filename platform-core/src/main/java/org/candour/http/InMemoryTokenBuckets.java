package org.candour.http;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * In-memory token buckets: each request takes a token, and an empty bucket rejects. Every node has
 * its own, and a restart refills them. Full buckets are evicted.
 */
final class InMemoryTokenBuckets {
  private static final int MIN_EVICTION_THRESHOLD = 10_000;

  /** When each bucket will be full again. */
  private final Map<String, Instant> fullAt = new HashMap<>();

  private int evictionThreshold = MIN_EVICTION_THRESHOLD;

  /**
   * Takes a token from a bucket.
   *
   * @param capacity the capacity of the bucket
   * @param refillInterval the time it takes to refill one token
   * @return how long to wait if the bucket is empty
   */
  synchronized Optional<Duration> take(
      String bucket, int capacity, Duration refillInterval, Instant now) {
    Instant full = fullAt.getOrDefault(bucket, now);
    Instant after = (full.isAfter(now) ? full : now).plus(refillInterval);
    Instant latest = now.plus(refillInterval.multipliedBy(capacity));
    if (after.isAfter(latest)) {
      return Optional.of(Duration.between(latest, after));
    }
    fullAt.put(bucket, after);
    evictFull(now);
    return Optional.empty();
  }

  /** Returns an unused token to its bucket. */
  synchronized void refund(String bucket, Duration refillInterval) {
    fullAt.computeIfPresent(bucket, (key, full) -> full.minus(refillInterval));
  }

  private void evictFull(Instant now) {
    if (fullAt.size() >= evictionThreshold) {
      fullAt.values().removeIf(full -> !full.isAfter(now));
      evictionThreshold = Math.max(MIN_EVICTION_THRESHOLD, 2 * fullAt.size());
    }
  }

  synchronized int size() {
    return fullAt.size();
  }
}
