package org.candour.http;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.store.DatabaseUnavailableException;
import org.candour.application.common.store.RateLimitRepository;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.WriteConflictException;
import org.candour.proof.ByteString;

/**
 * Applies rate limits by user and IP address. Each node checks its in-memory buckets first, so that
 * a flood does not reach the database. Requests that pass are then counted in the database, across
 * all nodes.
 */
@SingletonBean
public class RateLimiter {
  private static final Logger LOG = Logger.getLogger(RateLimiter.class.getName());

  /** The number of requests between clean-ups of full buckets. */
  private static final int CLEANUP_INTERVAL = 100;

  private final InMemoryTokenBuckets buckets = new InMemoryTokenBuckets();
  private final AtomicInteger requestCount = new AtomicInteger();
  private final ClientIp clientIp;
  private final InstantSource clock;
  private final Store store;

  @Inject
  public RateLimiter(InstantSource clock, Store store) {
    this.clientIp = new ClientIp(PublicUrl.fromConfig().origin().isPresent());
    this.clock = clock;
    this.store = store;
  }

  /**
   * A token bucket.
   *
   * @param capacity its capacity
   * @param refillInterval the time it takes to refill one token
   */
  private record Bucket(String name, int capacity, Duration refillInterval) {
    static Bucket of(RateLimit limit, String client, int times) {
      return new Bucket(
          limit + " " + client, limit.burst() * times, limit.refillInterval().dividedBy(times));
    }

    /** Hashes the name, so that the database does not reveal who requested what, or from where. */
    ByteString hash() {
      return ByteString.utf8(name).sha256();
    }
  }

  /** Returns the buckets of the user, if signed in, and of the client's IP address. */
  private List<Bucket> buckets(RateLimit limit, HttpServletRequest request) {
    List<Bucket> all = new ArrayList<>();
    Principal person = request.getUserPrincipal();
    if (person != null
        && limit != RateLimit.SIGN_IN
        && limit != RateLimit.PUBLIC_REFERRAL
        && limit != RateLimit.REFERRAL_DRAFT) {
      all.add(Bucket.of(limit, "person " + person.getName(), 1));
    }
    all.add(Bucket.of(limit, "address " + clientIp.of(request), RateLimit.OFFICE));
    return all;
  }

  /**
   * Takes a token. Returns how long the caller has to wait, or empty if the request may proceed.
   */
  public Optional<Duration> wait(RateLimit limit, HttpServletRequest request) {
    Instant now = clock.instant();
    List<Bucket> applicable = buckets(limit, request);
    for (Bucket bucket : applicable) {
      Optional<Duration> retryAfter =
          buckets.take(bucket.name(), bucket.capacity(), bucket.refillInterval(), now);
      if (retryAfter.isPresent()) {
        return retryAfter;
      }
    }
    boolean tidy = requestCount.incrementAndGet() % CLEANUP_INTERVAL == 0;
    return store.inTransactionWithRetry(
        tx -> takeShared(applicable, tidy, tx.repository(RateLimitRepository.class)));
  }

  private static Optional<Duration> takeShared(
      List<Bucket> applicable, boolean tidy, RateLimitRepository shared) {
    if (tidy) {
      shared.deleteFull();
    }
    for (Bucket bucket : applicable) {
      Optional<Duration> retryAfter =
          shared.take(bucket.hash(), bucket.capacity(), bucket.refillInterval());
      if (retryAfter.isPresent()) {
        return retryAfter;
      }
    }
    return Optional.empty();
  }

  /**
   * Refunds the token of a request for something that does not exist, as it cost nothing. Sign-in
   * is never refunded, because failed guesses are what must be slowed down.
   */
  void refund(RateLimit limit, HttpServletRequest request) {
    if (limit == RateLimit.SIGN_IN) {
      return;
    }
    List<Bucket> applicable = buckets(limit, request);
    applicable.forEach(bucket -> buckets.refund(bucket.name(), bucket.refillInterval()));
    try {
      store.inTransaction(
          tx -> {
            applicable.forEach(
                bucket ->
                    tx.repository(RateLimitRepository.class)
                        .refund(bucket.hash(), bucket.refillInterval()));
            return applicable;
          });
    } catch (WriteConflictException | DatabaseUnavailableException e) {
      LOG.log(Level.FINE, "Cannot refund a rate limit token", e); // the response is unaffected
    }
  }
}
