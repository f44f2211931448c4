package org.candour.persistence;

import jakarta.persistence.PersistenceException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import org.candour.application.common.store.DatabaseUnavailableException;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.WriteConflictException;
import org.candour.persistence.sql.SqlFailureException;
import org.jspecify.annotations.Nullable;

/**
 * A store whose transactions are savepoints in one enclosing transaction, so that a series of
 * ordinary commands is committed whole or not at all. It is confined to one thread.
 *
 * <p>Use it only to fill a new partnership, which nobody else can write to. It runs at READ
 * COMMITTED, because gap locks held for so long would block the neighbouring partnerships.
 */
public final class NestedTransactionStore implements Store {
  private final JpaTx enclosing;
  private final Connection connection;

  /** Why the enclosing transaction must not commit, even if the caller carries on. */
  private @Nullable RuntimeException failure;

  private NestedTransactionStore(JpaTx enclosing) {
    this.enclosing = enclosing;
    this.connection = enclosing.rows().em().unwrap(Connection.class);
  }

  /**
   * Runs the work and commits all its transactions together. Nothing is committed if the work
   * throws, the database fails or the thread is interrupted.
   */
  public static <T> T use(Store store, Function<Store, T> work) {
    return store
        .withLongTimeout()
        .inTransaction(
            tx -> {
              NestedTransactionStore nested = new NestedTransactionStore((JpaTx) tx);
              nested.begin();
              T result = work.apply(nested);
              nested.requireActive();
              return result;
            });
  }

  private void begin() {
    try (Statement statement = connection.createStatement()) {
      statement.execute("set transaction isolation level read committed"); // for this one only
      statement.execute("start transaction");
    } catch (SQLException e) {
      throw new SqlFailureException(e);
    }
  }

  @Override
  public <T> T inTransaction(Work<T> work) {
    requireActive();
    try {
      Savepoint savepoint = connection.setSavepoint();
      try {
        JpaTx nested = new JpaTx(enclosing.rows(), enclosing.sql(), enclosing.recoveryLogs());
        T result = work.in(nested);
        nested.commitActions().forEach(enclosing::afterCommit);
        return result;
      } catch (SqlFailureException
          | PersistenceException
          | WriteConflictException
          | DatabaseUnavailableException e) {
        throw fail(e);
      } catch (RuntimeException e) {
        connection.rollback(savepoint);
        throw e;
      }
    } catch (SQLException e) {
      throw fail(new SqlFailureException(e));
    }
  }

  /** Does not retry, because the database may have rolled back the enclosing transaction. */
  @Override
  public <T> T inTransactionWithRetry(Work<T> work) {
    return inTransaction(work);
  }

  @Override
  public <T> T inIdempotentTransaction(Work<T> work) {
    return inTransaction(work);
  }

  private void requireActive() {
    if (failure != null) {
      throw failure;
    }
    if (Thread.currentThread().isInterrupted()) {
      throw fail(new CancellationException("The transaction was interrupted"));
    }
  }

  private RuntimeException fail(RuntimeException cause) {
    failure = cause;
    return cause;
  }
}
