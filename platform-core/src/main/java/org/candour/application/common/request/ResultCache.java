package org.candour.application.common.request;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Instant;
import java.util.function.Supplier;
import org.candour.application.common.store.PartnershipRepository;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Keeps small results that take many reads to work out, and that hold no personal values.
 *
 * <p>A key holds the version of every stored input, so nodes exchange no messages. Time is an input
 * too, so a result is used for no longer than an assessment is kept.
 */
final class ResultCache {
  private static final int MAX_RESULTS = 10_000;

  /**
   * Identifies a result.
   *
   * @param inputs a value that is equal only while the result's other inputs are unchanged
   */
  record Key(PartnershipId partnership, PartnershipRepository.Newest newest, Object inputs) {}

  private record Result(Instant at, Object value) {
    boolean holdsAt(Instant now) {
      return !now.isBefore(at) && now.isBefore(at.plus(AssessmentCache.LIFETIME));
    }
  }

  private final Cache<Key, Result> results =
      Caffeine.newBuilder().executor(Runnable::run).maximumSize(MAX_RESULTS).build();

  <T> T get(Key key, Instant now, Class<T> type, Supplier<T> work) {
    Result known = results.getIfPresent(key);
    if (known != null && known.holdsAt(now)) {
      return type.cast(known.value());
    }
    T value = work.get();
    results.put(key, new Result(now, value));
    return value;
  }
}
