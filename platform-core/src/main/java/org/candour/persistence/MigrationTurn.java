package org.candour.persistence;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.flywaydb.core.api.FlywayException;

/**
 * Lets one node at a time migrate the schema of a Galera cluster, where Flyway's locks apply to a
 * single server only. The lock is a table, because all servers apply DDL in the same order.
 */
final class MigrationTurn {
  private static final String TABLE = "migrating";
  private static final int IS_THERE = 1050;
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final int TIMES = 5;
  private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(200);

  private MigrationTurn() {}

  /**
   * Has Flyway create its history table before the lock table exists, or it would reject the
   * database as non-empty. Retries in case two nodes do this at once.
   */
  static void prepare(Runnable nothing) {
    for (int left = TIMES; left > 0; left--) {
      try {
        nothing.run();
        return;
      } catch (FlywayException e) {
        if (left == 1) {
          throw e;
        }
        LockSupport.parkNanos(5 * PAUSE);
      }
    }
  }

  /** Runs the migration while holding the lock. */
  static void during(Connection owner, Runnable migration) throws SQLException {
    Instant last = Instant.now().plus(PATIENCE);
    while (!taken(owner)) {
      if (Instant.now().isAfter(last)) {
        throw new IllegalStateException(
            "Another node has been bringing the database up to date for 10 minutes. If none is,"
                + " one was stopped in the middle of it: remove the table "
                + TABLE
                + ", and start again.");
      }
      LockSupport.parkNanos(PAUSE);
    }
    try {
      migration.run();
    } finally {
      execute(owner, "drop table " + TABLE);
    }
  }

  private static boolean taken(Connection owner) throws SQLException {
    try {
      execute(owner, "create table " + TABLE + " (since datetime(6) primary key) engine = InnoDB");
      return true;
    } catch (SQLException e) {
      if (e.getErrorCode() == IS_THERE) {
        return false;
      }
      throw e;
    }
  }

  private static void execute(Connection owner, String sql) throws SQLException {
    try (Statement statement = owner.createStatement()) {
      statement.execute(sql);
    }
  }
}
