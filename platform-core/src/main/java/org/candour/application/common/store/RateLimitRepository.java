package org.candour.application.common.store;

import java.time.Duration;
import java.util.Optional;
import org.candour.proof.ByteString;

/**
 * Token buckets for rate limits, shared by all nodes. Each request takes a token from a bucket that
 * refills over time. A bucket is keyed by a hash and is deleted soon after it is full again.
 */
public interface RateLimitRepository {
  /**
   * Takes a token from a bucket.
   *
   * @param capacity the capacity of the bucket
   * @param refillInterval the time it takes to refill one token
   * @return how long to wait if the bucket is empty
   */
  Optional<Duration> take(ByteString bucket, int capacity, Duration refillInterval);

  /** Returns an unused token to its bucket. */
  void refund(ByteString bucket, Duration refillInterval);

  /** Deletes full buckets and returns the number deleted. */
  int deleteFull();
}
