package org.candour.persistence;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.time.Duration;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.persistence.jpa.CloseOnTimeoutSocketFactory;
import org.candour.persistence.jpa.FailoverDataSource;
import org.candour.persistence.jpa.JdbcUrl;

/**
 * Creates the HikariCP connection pool. Auto-commit stays off permanently, because toggling it
 * would cost two extra messages per transaction.
 */
final class ConnectionPoolFactory {
  /** The validation timeout for an idle connection. */
  private static final Duration VALIDATION_TIMEOUT = Duration.ofSeconds(1);

  /**
   * Keeps idle connections few, because after a server failure a request waits for each dead one in
   * turn.
   */
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

  private static final int MIN_IDLE = 2;

  /**
   * Silences routine pool messages. Held in a field so that garbage collection does not reset the
   * level.
   */
  private static final Logger LOG = Logger.getLogger("com.zaxxer.hikari");

  private ConnectionPoolFactory() {}

  /** Opens the pool. Timeouts set in the JDBC URL take precedence. */
  static HikariDataSource open(
      String url, String user, String password, int maxPoolSize, DatabaseTimeouts timeouts) {
    LOG.setLevel(Level.WARNING);
    HikariConfig config = new HikariConfig();
    config.setPoolName("candour");
    String address =
        JdbcUrl.with(
            url,
            Map.of(
                "socketTimeout",
                Long.toString(timeouts.queryTimeout().toMillis()),
                "socketFactory",
                CloseOnTimeoutSocketFactory.class.getName(),
                // A cluster may report a rollback when the next statement is prepared. The driver
                // would otherwise swallow the error and continue in a new transaction.
                "emulateUnsupportedPstmts",
                "false"));
    config.setDataSource(new FailoverDataSource(address, user, password));
    config.setJdbcUrl(address); // only identifies the driver; not used to connect
    config.setConnectionTimeout(timeouts.connectionTimeout().toMillis());
    config.setValidationTimeout(VALIDATION_TIMEOUT.toMillis());
    // The planner samples an index for each value in an IN list. That pays for a few states, whose
    // numbers of rows differ, but not for a longer list of ids.
    config.setConnectionInitSql(
        "set eq_range_index_dive_limit = 5, innodb_lock_wait_timeout = "
            + timeouts.rowLockTimeout().toSeconds());
    config.setMaximumPoolSize(maxPoolSize);
    config.setMinimumIdle(Math.min(MIN_IDLE, maxPoolSize));
    if (maxPoolSize > MIN_IDLE) {
      config.setIdleTimeout(IDLE_TIMEOUT.toMillis());
    }
    config.setAutoCommit(false);
    return new HikariDataSource(config);
  }
}
