package org.candour.persistence.row;

import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Instants on their way into and out of DATETIME(6) columns, which hold UTC to the microsecond. */
public final class ColumnTimes {
  private ColumnTimes() {}

  /** For keeping. A finer instant is refused: it would come back as another one. */
  public static Timestamp kept(Instant instant) {
    if (!instant.equals(instant.truncatedTo(ChronoUnit.MICROS))) {
      throw new IllegalArgumentException("finer than a microsecond: " + instant);
    }
    return Timestamp.from(instant);
  }

  /** For comparing with what is kept. */
  public static Timestamp compared(Instant instant) {
    return Timestamp.from(instant.truncatedTo(ChronoUnit.MICROS));
  }

  /**
   * A value as it is sent. MariaDB makes null of a timestamp before 1970 or after January 2038,
   * though the column takes it, so those go as a day and a time in UTC.
   */
  public static @Nullable Object sent(@Nullable Object value) {
    if (value instanceof Timestamp its) {
      long seconds = its.toInstant().getEpochSecond();
      if (seconds < 1 || seconds > Integer.MAX_VALUE) {
        return LocalDateTime.ofInstant(its.toInstant(), ZoneOffset.UTC);
      }
    }
    return value;
  }
}
