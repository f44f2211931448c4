package org.candour.http;

import java.time.Duration;

/**
 * A token-bucket rate limit: burst size and refill per minute.
 *
 * <p>An IP address, which a whole office may share, is allowed {@value #OFFICE} times a user's
 * rate. The limits belong to the product, not to any policy, and are far above human use but far
 * below what a script can send.
 */
public enum RateLimit {
  /** Sign-in. There is no user yet, so only the IP address is counted. */
  SIGN_IN(30, 12),

  /** Running a framework's examples, which can take seconds of CPU time. */
  TRIAL(10, 6),

  /** The policy in plain English, which is generated on each request. */
  POLICY(60, 60),

  /** A case export or the proof of a decision, which is generated and signed on each request. */
  EXPORT(60, 30),

  /**
   * A comparison of partnerships, or of one partnership's reviews, which reads every case of a
   * period.
   */
  COMPARISON(60, 30),

  /**
   * A referral from the public form. Only the IP address is counted: 20 at once, then 10 an hour.
   */
  PUBLIC_REFERRAL(2, Duration.ofHours(1)),
  /**
   * A new draft or a file on the public form: enough for each of those referrals to have 5 files.
   */
  REFERRAL_DRAFT(12, Duration.ofMinutes(10)),
  /** A referral, which creates a case that cannot be deleted. */
  REFERRAL(120, 60);

  static final int OFFICE = 10;

  private final int burst;
  private final Duration refillInterval;

  RateLimit(int burst, int perMinute) {
    this(burst, Duration.ofMinutes(1).dividedBy(perMinute));
  }

  RateLimit(int burst, Duration refillInterval) {
    this.burst = burst;
    this.refillInterval = refillInterval;
  }

  /** Returns the burst size for one user. */
  public int burst() {
    return burst;
  }

  /** Whether these requests also run inside the {@link Bulkhead}. */
  boolean isHeavy() {
    return this == TRIAL || this == EXPORT || this == COMPARISON;
  }

  /** Returns the time it takes to refill one token. */
  Duration refillInterval() {
    return refillInterval;
  }
}
