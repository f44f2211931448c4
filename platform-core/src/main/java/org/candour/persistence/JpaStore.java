package org.candour.persistence;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.common.store.DatabaseBudget;
import org.candour.application.common.store.DatabaseUnavailableException;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.WriteConflictException;
import org.candour.persistence.sql.Sql;
import org.candour.persistence.sql.SqlFailureException;
import org.candour.proof.TreeHeadDirectory;
import org.eclipse.persistence.sessions.UnitOfWork;

/** The JPA implementation of the store. Each transaction has its own entity manager. */
public class JpaStore implements Store {
  private static final Logger LOG = Logger.getLogger(JpaStore.class.getName());

  /** The statement timeout for background work. */
  private static final Duration LONG_TIMEOUT = Duration.ofMinutes(5);

  private final EntityManagerFactory factory;
  private final Runnable evictConnections;
  private final Optional<Duration> queryTimeout;
  private final Optional<TreeHeadDirectory> recoveryLogs;

  /**
   * Creates the store.
   *
   * @param evictConnections evicts all pooled connections; called when their server has become
   *     read-only or cannot hold more prepared statements
   */
  JpaStore(EntityManagerFactory factory, Runnable evictConnections) {
    this(factory, evictConnections, Optional.empty(), Optional.empty());
    JpaRowAccess.prepare(factory);
  }

  private JpaStore(
      EntityManagerFactory factory,
      Runnable evictConnections,
      Optional<Duration> queryTimeout,
      Optional<TreeHeadDirectory> recoveryLogs) {
    this.factory = factory;
    this.evictConnections = evictConnections;
    this.queryTimeout = queryTimeout;
    this.recoveryLogs = recoveryLogs;
  }

  /** Returns a store whose transactions write their recovery logs to this directory. */
  public Store loggingTo(TreeHeadDirectory folder) {
    return new JpaStore(factory, evictConnections, queryTimeout, Optional.of(folder));
  }

  @Override
  public Store withLongTimeout() {
    return new JpaStore(factory, evictConnections, Optional.of(LONG_TIMEOUT), recoveryLogs);
  }

  @Override
  public <T> T inTransaction(Work<T> work) {
    if (queryTimeout.isPresent()) {
      return DatabaseBudget.uncounted(() -> run(work));
    }
    if (DatabaseBudget.remainingNanos() <= 0) {
      throw new DatabaseUnavailableException(
          new SQLTimeoutException("The request has waited too long for the database"), true);
    }
    return run(work);
  }

  private <T> T run(Work<T> work) {
    EntityManager em = factory.createEntityManager();
    boolean committing = false;
    try {
      // The pool tests a connection before lending it, and would discard a sound one that was cut.
      Connection connection = DatabaseBudget.uninterrupted(() -> begin(em));
      JpaTx tx = new JpaTx(new JpaRowAccess(em), new Sql(connection), recoveryLogs);
      T result = work.in(tx);
      committing = true;
      // If a commit were cut short, no one could tell the user whether their work was saved.
      DatabaseBudget.uninterrupted(
          () -> {
            em.getTransaction().commit();
            return true;
          });
      tx.runCommitActions();
      return result;
    } catch (WriteConflictException e) {
      throw e;
    } catch (RuntimeException e) {
      if (SqlFailureException.requiresNewConnections(e)) {
        evictConnections.run();
      }
      throw SqlFailureException.translate(e, !committing);
    } finally {
      end(em);
    }
  }

  /** Runs plain SQL in a transaction. */
  <T> T withSql(Function<Sql, T> work) {
    return inTransaction(tx -> work.apply(((JpaTx) tx).sql()));
  }

  /**
   * Begins the transaction on its connection now rather than at the first write, so that reads use
   * the same connection. Otherwise EclipseLink may supply an auto-commit connection, on which
   * nothing could be rolled back.
   */
  private Connection begin(EntityManager em) {
    em.getTransaction().begin();
    em.unwrap(UnitOfWork.class).beginEarlyTransaction();
    Connection connection = em.unwrap(Connection.class);
    try {
      if (connection.getAutoCommit()) {
        throw new IllegalStateException("No active transaction on this connection");
      }
      if (queryTimeout.isPresent()) { // applies until the connection returns to the pool
        connection.setNetworkTimeout(Runnable::run, (int) queryTimeout.get().toMillis());
      }
      return connection;
    } catch (SQLException e) {
      throw new SqlFailureException(e);
    }
  }

  private static void end(EntityManager em) {
    try {
      if (em.getTransaction().isActive()) {
        em.getTransaction().rollback();
      }
    } catch (RuntimeException gone) {
      // the database rolls back a lost connection's work, and the cause is already known
      LOG.log(Level.FINE, "Rollback failed", gone);
    } finally {
      em.close();
    }
  }
}
