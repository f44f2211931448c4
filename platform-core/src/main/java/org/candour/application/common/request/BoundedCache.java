package org.candour.application.common.request;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Policy;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.candour.domain.tenancy.PartnershipId;

/** A Caffeine cache with one value for each journal, up to an estimated number of bytes. */
final class BoundedCache<V> {
  private static final long SMALL_HEAP = 512L << 20;

  private final Cache<JournalKey, V> cache;
  private final Policy.Eviction<JournalKey, V> eviction;

  BoundedCache(Caffeine<Object, Object> builder, long maxBytes, ToLongFunction<V> bytes) {
    this.cache =
        builder
            .executor(Runnable::run) // evicts at once, without a thread pool
            .maximumWeight(maxBytes)
            .weigher(
                (JournalKey key, V value) ->
                    (int) Math.min(Integer.MAX_VALUE, bytes.applyAsLong(value)))
            .build();
    this.eviction = cache.policy().eviction().orElseThrow();
  }

  /** Returns a limit in bytes: the minimum, plus an eighth of the heap above 512 MB. */
  static long shareOfHeap(int minMegabytes) {
    return ((long) minMegabytes << 20)
        + Math.max(0, Runtime.getRuntime().maxMemory() - SMALL_HEAP) / 8;
  }

  /** Records no hit or miss, because the caller has yet to check that the value is current. */
  Optional<V> get(JournalKey key) {
    return Optional.ofNullable(cache.asMap().get(key));
  }

  void put(JournalKey key, V value) {
    cache.put(key, value);
  }

  /** Weighs a value again after it has grown, unless it has been removed or replaced. */
  void reweigh(JournalKey key, V value) {
    cache.asMap().replace(key, value, value);
  }

  void evict(PartnershipId partnership) {
    cache.asMap().keySet().removeIf(key -> key.partnership().equals(partnership));
  }

  long usedBytes() {
    return eviction.weightedSize().orElseThrow();
  }

  long maxBytes() {
    return eviction.getMaximum();
  }
}
