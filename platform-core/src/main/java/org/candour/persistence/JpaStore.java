package org.candour.persistence;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.casework.store.LostRace;
import org.candour.casework.store.Store;
import org.candour.persistence.sql.Sql;
import org.candour.persistence.sql.SqlFailure;
import org.eclipse.persistence.sessions.UnitOfWork;

/** The JPA implementation of the store. Each transaction has its own entity manager. */
public class JpaStore implements Store {
  private static final Logger LOG = Logger.getLogger(JpaStore.class.getName());

  /** The statement timeout for background work. */
  private static final Duration UNHURRIED = Duration.ofMinutes(5);

  private final EntityManagerFactory factory;
  private final Runnable renew;
  private final Optional<Duration> answer;

  /**
   * Creates the store.
   *
   * @param renew evicts all pooled connections; called when their server has become read-only or
   *     cannot hold more prepared statements
   */
  JpaStore(EntityManagerFactory factory, Runnable renew) {
    this(factory, renew, Optional.empty());
    Rows.prepare(factory);
  }

  private JpaStore(EntityManagerFactory factory, Runnable renew, Optional<Duration> answer) {
    this.factory = factory;
    this.renew = renew;
    this.answer = answer;
  }

  @Override
  public Store unhurried() {
    return new JpaStore(factory, renew, Optional.of(UNHURRIED));
  }

  @Override
  public <T> T inTransaction(Work<T> work) {
    EntityManager em = factory.createEntityManager();
    boolean ending = false;
    try {
      Connection connection = begin(em);
      T done = work.in(new JpaTx(new Rows(em), new Sql(connection)));
      ending = true;
      em.getTransaction().commit();
      return done;
    } catch (LostRace e) {
      throw e;
    } catch (RuntimeException e) {
      if (SqlFailure.spent(e)) {
        renew.run();
      }
      throw SqlFailure.named(e, !ending);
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
        throw new IllegalStateException("the connection is in no transaction");
      }
      if (answer.isPresent()) { // applies until the connection returns to the pool
        connection.setNetworkTimeout(Runnable::run, (int) answer.get().toMillis());
      }
      return connection;
    } catch (SQLException e) {
      throw new SqlFailure(e);
    }
  }

  private static void end(EntityManager em) {
    try {
      if (em.getTransaction().isActive()) {
        em.getTransaction().rollback();
      }
    } catch (RuntimeException gone) {
      // the database rolls back a lost connection's work, and the cause is already known
      LOG.log(Level.FINE, "a transaction could not be undone", gone);
    } finally {
      em.close();
    }
  }
}
