package org.candour.application.common.store;

/**
 * Thrown on a write conflict: the sequence number or idempotency key is already in use, or the
 * database aborted the transaction to resolve a deadlock.
 *
 * <p>The transaction is rolled back. The caller should reload and retry in a <em>new</em>
 * transaction after a short random pause; the old one would keep seeing its stale snapshot.
 */
public final class WriteConflictException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public WriteConflictException(String message, Throwable cause) {
    super(message, cause);
  }
}
