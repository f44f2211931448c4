package org.candour.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A token bucket")
class InMemoryTokenBucketsTest {
  private static final Instant NOW = Instant.parse("2026-03-02T09:00:00Z");
  private static final Duration ONE = Duration.ofSeconds(10);

  private final InMemoryTokenBuckets buckets = new InMemoryTokenBuckets();

  private Optional<Duration> take(String bucket, Instant now) {
    return buckets.take(bucket, 3, ONE, now);
  }

  private void drain(String bucket) {
    for (int i = 0; i < 3; i++) {
      assertEquals(Optional.empty(), take(bucket, NOW));
    }
  }

  @Test
  void refuses_once_it_is_empty_and_says_how_long_to_wait() {
    drain("a");
    assertEquals(Optional.of(ONE), take("a", NOW));
    assertEquals(Optional.of(Duration.ofSeconds(4)), take("a", NOW.plusSeconds(6)));
  }

  @Test
  void refills_one_token_per_interval_regardless_of_refusals() {
    drain("a");
    for (int i = 0; i < 100; i++) {
      assertTrue(take("a", NOW.plusSeconds(1)).isPresent());
    }
    assertEquals(Optional.empty(), take("a", NOW.plusSeconds(10)));
    assertTrue(take("a", NOW.plusSeconds(10)).isPresent());
  }

  @Test
  void never_exceeds_its_capacity() {
    drain("a");
    Instant later = NOW.plus(Duration.ofDays(1));
    for (int i = 0; i < 3; i++) {
      assertEquals(Optional.empty(), take("a", later));
    }
    assertTrue(take("a", later).isPresent());
  }

  @Test
  void refunds_an_unused_token_without_exceeding_its_capacity() {
    drain("a");
    buckets.refund("a", ONE);
    assertEquals(Optional.empty(), take("a", NOW));
    assertTrue(take("a", NOW).isPresent());
    for (int i = 0; i < 9; i++) {
      buckets.refund("a", ONE);
    }
    drain("a");
    assertTrue(take("a", NOW).isPresent());
  }

  @Test
  void is_separate_for_each_caller() {
    drain("a");
    assertEquals(Optional.empty(), take("b", NOW));
  }

  @Test
  void is_evicted_when_full_if_there_are_many_buckets() {
    for (int i = 0; i < 10_000; i++) {
      take("person " + i, NOW);
    }
    take("a", NOW.plusSeconds(11));
    for (int i = 0; i < 20_000; i++) {
      take("another " + i, NOW.plusSeconds(12));
    }
    assertTrue(buckets.size() <= 20_002, () -> buckets.size() + " are remembered");
  }
}
