package org.candour.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.candour.application.common.store.LeaseRepository;
import org.candour.application.common.store.QueueTotalsRepository;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Queue totals across all partnerships")
class QueueTotalsTest {

  private static Map<String, Long> increase(Map<String, Long> before, Map<String, Long> now) {
    Map<String, Long> more = new TreeMap<>();
    now.forEach((what, total) -> more.put(what, total - before.getOrDefault(what, 0L)));
    return more;
  }

  @Test
  void count_pending_and_failed_work(TestStore db) {
    Map<String, Long> waited = db.repository(QueueTotalsRepository.class).waiting();
    Map<String, Long> failed = db.repository(QueueTotalsRepository.class).failed();
    TenancyTest.fill(db);
    assertEquals(
        Map.of("mails", 2L, "callbacks", 1L, "packs", 1L, "scans", 1L, "moves", 3L),
        increase(waited, db.repository(QueueTotalsRepository.class).waiting()));
    assertEquals(
        Map.of("mails", 1L, "callbacks", 0L, "packs", 0L),
        increase(failed, db.repository(QueueTotalsRepository.class).failed()));
  }

  @Test
  void use_the_database_clock(TestStore db) {
    Duration apart =
        Duration.between(db.repository(LeaseRepository.class).clock(), Instant.now()).abs();
    assertTrue(apart.toSeconds() < 60, apart::toString);
  }
}
