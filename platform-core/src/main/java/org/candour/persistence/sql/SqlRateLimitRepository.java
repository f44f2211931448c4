package org.candour.persistence.sql;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.RateLimitRepository;
import org.candour.proof.ByteString;

/**
 * Token buckets for rate limits. Each is stored as the time at which it will be full again, by the
 * database clock.
 */
public record SqlRateLimitRepository(Sql sql) implements RateLimitRepository {

  @Override
  public Optional<Duration> take(ByteString bucket, int capacity, Duration refillInterval) {
    long micros = micros(refillInterval);
    long spare = micros * (capacity - 1);
    int taken =
        sql.update(
            "update pace set full_at = timestampadd(microsecond, ?,"
                + " greatest(full_at, utc_timestamp(6))) where bucket = ?"
                + " and full_at <= timestampadd(microsecond, ?, utc_timestamp(6))",
            micros,
            bucket,
            spare);
    return taken > 0 ? Optional.empty() : waitOrCreate(bucket, spare, micros);
  }

  /**
   * Handles a failed take: returns the time to wait if the bucket is empty, or creates the bucket
   * if it is missing.
   */
  private Optional<Duration> waitOrCreate(ByteString bucket, long spare, long micros) {
    Optional<Duration> full =
        sql.queryFirst(
            "select timestampdiff(microsecond, utc_timestamp(6), full_at) from pace"
                + " where bucket = ?",
            row -> Duration.ofNanos(1_000 * row.getLong(1)),
            List.of(bucket));
    if (full.isEmpty()) {
      sql.update(
          "insert into pace (bucket, full_at)"
              + " values (?, timestampadd(microsecond, ?, utc_timestamp(6)))",
          bucket,
          micros);
    }
    return full.map(until -> until.minusNanos(1_000 * spare));
  }

  @Override
  public void refund(ByteString bucket, Duration refillInterval) {
    sql.update(
        "update pace set full_at = timestampadd(microsecond, ?, full_at) where bucket = ?",
        -micros(refillInterval),
        bucket);
  }

  @Override
  public int deleteFull() {
    return sql.update("delete from pace where full_at < utc_timestamp(6)");
  }

  private static long micros(Duration length) {
    return length.toNanos() / 1_000;
  }
}
