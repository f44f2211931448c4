package org.candour.casework.store;

/**
 * Thrown when the database is down, hanging or unreachable. The request may succeed if retried
 * shortly.
 */
public final class StoreAway extends RuntimeException {
  /** The suggested delay before a retry, in seconds. */
  public static final int SECONDS = 5;

  private static final long serialVersionUID = 1L;

  private final boolean undone;

  /**
   * Creates the exception.
   *
   * @param undone whether the transaction is known to have rolled back; false if the commit
   *     response was lost
   */
  public StoreAway(Throwable cause, boolean undone) {
    super("the database does not answer", cause);
    this.undone = undone;
  }

  /** Returns whether the transaction is known to have rolled back. */
  public boolean undone() {
    return undone;
  }
}
