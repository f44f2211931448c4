package org.candour.persistence;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import org.candour.persistence.jpa.JdbcUrl;
import org.candour.persistence.sql.Sql;

/**
 * Checks, before anything is stored, that the connection preserves timestamps. A wrong time zone
 * setting shifts stored values while reads still look right, and some old servers drop
 * microseconds.
 */
final class TimestampRoundTripCheck {
  /**
   * Falls in the hour skipped by London's clock change, which exposes any conversion to local time.
   */
  private static final Instant INSTANT = Instant.parse("2026-03-29T01:30:00.123456Z");

  private static final String COLUMN = "2026-03-29 01:30:00.123456";

  private TimestampRoundTripCheck() {}

  static void check(JpaStore store) {
    String written = store.withSql(TimestampRoundTripCheck::written);
    Instant read = store.withSql(TimestampRoundTripCheck::read);
    if (!written.equals(COLUMN) || !read.equals(INSTANT)) {
      throw new IllegalStateException(
          "This JDBC URL does not preserve timestamps ("
              + INSTANT
              + " is written as "
              + written
              + " and read as "
              + read
              + "). Add these settings to it: "
              + JdbcUrl.SETTINGS);
    }
  }

  private static String written(Sql sql) {
    return sql.queryOne(
        "select cast(? as char)", row -> row.getString(1), List.of(Timestamp.from(INSTANT)));
  }

  private static Instant read(Sql sql) {
    return sql.queryOne(
        "select timestamp'" + COLUMN + "'", row -> row.getTimestamp(1).toInstant(), List.of());
  }
}
