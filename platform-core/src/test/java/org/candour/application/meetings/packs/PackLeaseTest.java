package org.candour.application.meetings.packs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.candour.application.meetings.packs.PackLease.Timing;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The lease on a partnership's packs")
class PackLeaseTest {
  private static final Duration LONG = Duration.ofMinutes(10);
  private static final Duration OFTEN = Duration.ofMillis(20);

  @Test
  void would_pass_to_another_worker_within_half_a_minute_of_a_crash(TestStore db) {
    try (PackLease lease = take(db, "first", Timing.USUAL).orElseThrow()) {
      lease.progressed();
      assertThat(microseconds(db, "utc_timestamp(6)"))
          .isLessThan(Duration.ofSeconds(30).toNanos() / 1_000);
    }
  }

  @Test
  void is_renewed_while_its_worker_is_busy_and_released_afterwards(TestStore db) {
    try (PackLease lease = take(db, "first", new Timing(LONG, OFTEN, LONG)).orElseThrow()) {
      lease.progressed();
      long end = microseconds(db, "'2000-01-01'");

      await().atMost(LONG).until(() -> microseconds(db, "'2000-01-01'") > end);
      assertThat(take(db, "second", Timing.USUAL)).isEmpty();
    }
    take(db, "second", Timing.USUAL).orElseThrow().close();
  }

  @Test
  void is_lost_by_a_worker_that_makes_no_progress(TestStore db) {
    Timing impatient = new Timing(OFTEN.multipliedBy(10), OFTEN, Duration.ZERO);
    try (PackLease lease = take(db, "first", impatient).orElseThrow()) {
      lease.progressed();
      Optional<PackLease> next =
          await().atMost(LONG).until(() -> take(db, "second", Timing.USUAL), Optional::isPresent);

      assertThat(take(db, "first", Timing.USUAL)).isEmpty();
      next.orElseThrow().close();
    }
  }

  private static Optional<PackLease> take(TestStore db, String worker, Timing timing) {
    return PackLease.take(db.store(), db.here(), worker, timing);
  }

  /** Returns the time from an SQL expression until the lease ends. */
  private static long microseconds(TestStore db, String from) {
    return db.withSql(
        sql ->
            sql.number(
                "select timestampdiff(microsecond, %s, held_until) from lease where name = ?"
                    .formatted(from),
                List.of("packs " + db.here().value())));
  }
}
