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
final class SchemaMigrationLock {
  private static final String TABLE = "migrating";
  private static final int TABLE_EXISTS = 1050;
  private static final Duration LOCK_TIMEOUT = Duration.ofMinutes(10);
  private static final int MAX_ATTEMPTS = 5;
  private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(200);

  private SchemaMigrationLock() {}

  /**
   * Has Flyway create its history table before the lock table exists, or it would reject the
   * database as non-empty. Retries in case two nodes do this at once.
   */
  static void prepare(Runnable emptyMigration) {
    for (int left = MAX_ATTEMPTS; left > 0; left--) {
      try {
        emptyMigration.run();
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
  static void withLock(Connection owner, Runnable migration) throws SQLException {
    Instant deadline = Instant.now().plus(LOCK_TIMEOUT);
    while (!tryLock(owner)) {
      if (Instant.now().isAfter(deadline)) {
        throw new IllegalStateException(
            "Another node has held the schema migration lock for 10 minutes. If no"
                + " node is migrating, one was stopped mid-migration: drop the table "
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

  private static boolean tryLock(Connection owner) throws SQLException {
    try {
      execute(owner, "create table " + TABLE + " (since datetime(6) primary key) engine = InnoDB");
      return true;
    } catch (SQLException e) {
      if (e.getErrorCode() == TABLE_EXISTS) {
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
