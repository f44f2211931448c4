package org.candour.application.common.store;

import java.util.Optional;
import org.candour.proof.TreeHeadDirectory;

/**
 * The persistence API: transactions and the repositories available in them. It deals in rows and
 * bytes and does not interpret entries.
 *
 * <p>Every call takes the partnership (the tenant) first and sees only that partnership's rows. The
 * few exceptions ({@link PartnershipRepository#all}, {@link AppointmentRepository#partnershipsOf},
 * leases and sessions) return identifiers, never case data. Timestamps are UTC with microsecond
 * precision; finer ones are rejected, because the value read back would hash differently from the
 * value written.
 *
 * <p>Writes reach the database in call order, so write parent rows first: the partnership, its
 * framework and calendar, the entry, the case, then the rows that depend on them.
 */
public interface Store {

  /**
   * Runs the work in one transaction, which commits if this returns and rolls back if it throws.
   *
   * @throws WriteConflictException on a write conflict; reload and retry in a new transaction
   * @throws DatabaseUnavailableException if the database is unavailable
   */
  <T> T inTransaction(Work<T> work);

  /**
   * Runs the work in a transaction and retries after write conflicts, for as long as a user will
   * wait.
   */
  default <T> T inTransactionWithRetry(Work<T> work) {
    return TransactionRetry.of(() -> inTransaction(work), false);
  }

  /**
   * Like {@link #inTransactionWithRetry}, but also retries if the connection drops during commit
   * and the result is unknown. The work must be idempotent.
   */
  default <T> T inIdempotentTransaction(Work<T> work) {
    return TransactionRetry.of(() -> inTransaction(work), true);
  }

  /**
   * Returns a store for background work, with statement timeouts of minutes instead of seconds and
   * no {@link DatabaseBudget}.
   */
  default Store withLongTimeout() {
    return this;
  }

  /**
   * The body of a transaction. It may be retried, so it must have no side effects outside the
   * store.
   */
  @FunctionalInterface
  interface Work<T> {
    T in(Tx tx);
  }

  /**
   * A transaction and its repositories. Valid only during the work it is passed to, and confined to
   * one thread.
   *
   * <p>A feature gets its own repository from {@link #repository}. The other methods are shorthand
   * for the repositories that all features share; a new feature does not add one.
   */
  interface Tx {
    /**
     * Returns this transaction's implementation of a repository interface.
     *
     * @throws IllegalArgumentException if no implementation is registered
     */
    <R> R repository(Class<R> type);

    /**
     * Runs the action if this transaction commits, so that a log never reports a rolled-back act.
     */
    void afterCommit(Runnable action);

    /**
     * Returns where the recovery logs are. Empty outside the server, which catches up when it
     * signs.
     */
    Optional<TreeHeadDirectory> recoveryLogs();

    default PartnershipRepository partnerships() {
      return repository(PartnershipRepository.class);
    }

    default JournalRepository journals() {
      return repository(JournalRepository.class);
    }

    default CaseRepository cases() {
      return repository(CaseRepository.class);
    }

    default CasePartyRepository parties() {
      return repository(CasePartyRepository.class);
    }

    default ConfirmationRepository confirmations() {
      return repository(ConfirmationRepository.class);
    }

    default DueDateRepository dueDates() {
      return repository(DueDateRepository.class);
    }

    default CaseChangeRepository changes() {
      return repository(CaseChangeRepository.class);
    }

    default AppointmentRepository appointments() {
      return repository(AppointmentRepository.class);
    }

    default MeetingRepository meetings() {
      return repository(MeetingRepository.class);
    }

    default RequestRepository requests() {
      return repository(RequestRepository.class);
    }
  }
}
