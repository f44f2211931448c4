package org.candour.application.common.store;

/**
 * Thrown when the database is down, hanging or unreachable. The request may succeed if retried
 * shortly.
 */
public final class DatabaseUnavailableException extends RuntimeException {
  /** The suggested delay before a retry, in seconds. */
  public static final int SECONDS = 5;

  private static final long serialVersionUID = 1L;

  private final boolean rolledBack;

  /**
   * Creates the exception.
   *
   * @param rolledBack whether the transaction is known to have rolled back; false if the commit
   *     response was lost
   */
  public DatabaseUnavailableException(Throwable cause, boolean rolledBack) {
    super("Database unavailable", cause);
    this.rolledBack = rolledBack;
  }

  /** Returns whether the transaction is known to have rolled back. */
  public boolean rolledBack() {
    return rolledBack;
  }
}
