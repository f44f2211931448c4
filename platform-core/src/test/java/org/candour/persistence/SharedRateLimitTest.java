package org.candour.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import org.candour.application.common.store.RateLimitRepository;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A rate limit stored in the database")
class SharedRateLimitTest {
  private static final Duration HOUR = Duration.ofHours(1);

  /** Takes a token in a separate transaction, as each node does. */
  private static Optional<Duration> tryAcquire(
      TestStore db, String person, int capacity, Duration refillInterval) {
    ByteString bucket = ByteString.utf8(person + db.here()).sha256();
    return db.repository(RateLimitRepository.class).take(bucket, capacity, refillInterval);
  }

  @Test
  void is_shared_by_all_nodes(TestStore db) {
    for (int i = 0; i < 3; i++) {
      assertEquals(Optional.empty(), tryAcquire(db, "a", 3, HOUR));
    }
    Duration wait = tryAcquire(db, "a", 3, HOUR).orElseThrow();
    assertTrue(wait.compareTo(HOUR) <= 0 && wait.compareTo(HOUR.minusMinutes(5)) > 0, "" + wait);
    assertEquals(Optional.empty(), tryAcquire(db, "b", 3, HOUR), "somebody else");
    db.repository(RateLimitRepository.class)
        .refund(ByteString.utf8("a" + db.here()).sha256(), HOUR);
    assertEquals(Optional.empty(), tryAcquire(db, "a", 3, HOUR), "one was for nothing");
    assertTrue(tryAcquire(db, "a", 3, HOUR).isPresent());
  }

  @Test
  void is_deleted_once_it_has_expired(TestStore db) {
    tryAcquire(db, "long", 1, HOUR);
    tryAcquire(db, "short", 1, Duration.ofNanos(1_000));
    assertTrue(db.repository(RateLimitRepository.class).deleteFull() > 0);
    assertEquals(0, db.repository(RateLimitRepository.class).deleteFull());
    assertTrue(tryAcquire(db, "long", 1, HOUR).isPresent());
    assertEquals(Optional.empty(), tryAcquire(db, "short", 1, HOUR));
  }
}
