package org.candour.persistence.sql;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLTransientConnectionException;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.DatabaseUnavailableException;
import org.candour.application.common.store.WriteConflictException;

/**
 * An unchecked wrapper for a database error. This is the only place that classifies errors as write
 * conflicts.
 */
public final class SqlFailureException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final int DUPLICATE_KEY = 1062;
  private static final int LOCK_WAIT_TIMED_OUT = 1205;
  private static final int DEADLOCK = 1213;

  /** The row changed after it was read; raised by MariaDB with snapshot isolation. */
  private static final int CHANGED_SINCE = 1020;

  /** The server is read-only or has lost its cluster, so a failover is under way or complete. */
  private static final Set<Integer> NOT_WRITABLE = Set.of(1047, 1290, 1792, 1836);

  /**
   * The server's limit on prepared statements was reached. Closing a connection frees its
   * statements.
   */
  private static final int TOO_MANY_STATEMENTS = 1461;

  public SqlFailureException(SQLException cause) {
    super(cause.getMessage(), cause);
  }

  boolean isDuplicateKey() {
    return cause(this).map(e -> e.getErrorCode() == DUPLICATE_KEY).orElse(false);
  }

  /**
   * Translates a failure to {@link WriteConflictException} if an immediate retry may help, or to
   * {@link DatabaseUnavailableException} if a later one may. Other failures are returned unchanged.
   *
   * @param rolledBack whether the transaction is known to have been rolled back
   */
  public static RuntimeException translate(RuntimeException failure, boolean rolledBack) {
    Optional<SQLException> cause = cause(failure);
    if (cause.filter(e -> isWriteConflict(e) || requiresNewConnections(e)).isPresent()) {
      return new WriteConflictException("Write conflict", cause.get());
    }
    return cause.filter(SqlFailureException::isUnavailable).isPresent()
        ? new DatabaseUnavailableException(cause.get(), rolledBack)
        : failure;
  }

  /** Returns whether the pooled connections should be evicted after this failure. */
  public static boolean requiresNewConnections(RuntimeException failure) {
    return cause(failure).filter(SqlFailureException::requiresNewConnections).isPresent();
  }

  private static boolean requiresNewConnections(SQLException e) {
    return NOT_WRITABLE.contains(e.getErrorCode()) || e.getErrorCode() == TOO_MANY_STATEMENTS;
  }

  private static boolean isUnavailable(SQLException e) {
    return e instanceof SQLTransientConnectionException
        || e instanceof SQLNonTransientConnectionException
        || (e.getSQLState() != null && e.getSQLState().startsWith("08"));
  }

  private static boolean isWriteConflict(SQLException e) {
    int code = e.getErrorCode();
    return code == DUPLICATE_KEY
        || code == LOCK_WAIT_TIMED_OUT
        || code == DEADLOCK
        || code == CHANGED_SINCE
        || (e.getSQLState() != null && e.getSQLState().startsWith("40"));
  }

  private static Optional<SQLException> cause(Throwable failure) {
    for (Throwable t = failure; t != null; t = t.getCause()) {
      if (t instanceof SQLException e) {
        return Optional.of(e);
      }
    }
    return Optional.empty();
  }
}
