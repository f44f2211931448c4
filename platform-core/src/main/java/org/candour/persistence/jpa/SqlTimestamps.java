package org.candour.persistence.jpa;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts instants for DATETIME(6) columns, which hold UTC to the microsecond. */
public final class SqlTimestamps {
  private SqlTimestamps() {}

  /**
   * Converts an instant for storage. Sub-microsecond precision is rejected because it would not
   * round-trip.
   */
  public static Timestamp forStorage(Instant instant) {
    if (!instant.equals(instant.truncatedTo(ChronoUnit.MICROS))) {
      throw new IllegalArgumentException("finer than a microsecond: " + instant);
    }
    return Timestamp.from(instant);
  }

  /** Reads a column without {@code getTimestamp}, which sets up a calendar for each value. */
  public static Optional<Instant> read(ResultSet row, int column) throws SQLException {
    return Optional.ofNullable(row.getObject(column, LocalDateTime.class))
        .map(time -> time.toInstant(ZoneOffset.UTC));
  }

  public static Optional<Instant> read(ResultSet row, String column) throws SQLException {
    return read(row, row.findColumn(column));
  }

  /** Converts an instant for comparison with stored values, truncating to microseconds. */
  public static Timestamp forComparison(Instant instant) {
    return Timestamp.from(instant.truncatedTo(ChronoUnit.MICROS));
  }

  /**
   * Converts a value for binding. MariaDB turns a timestamp before 1970 or after January 2038 into
   * null even though the column allows it, so those are bound as a UTC date-time.
   */
  public static @Nullable Object forBinding(@Nullable Object value) {
    if (value instanceof Timestamp timestamp) {
      long seconds = timestamp.toInstant().getEpochSecond();
      if (seconds < 1 || seconds > Integer.MAX_VALUE) {
        return LocalDateTime.ofInstant(timestamp.toInstant(), ZoneOffset.UTC);
      }
    }
    return value;
  }
}
