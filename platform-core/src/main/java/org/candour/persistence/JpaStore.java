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

/** The store on an entity manager factory. A transaction has its own entity manager. */
public class JpaStore implements Store {
  private static final Logger LOG = Logger.getLogger(JpaStore.class.getName());

  /** How long a statement may take that nobody waits for. */
  private static final Duration UNHURRIED = Duration.ofMinutes(5);

  private final EntityManagerFactory factory;
  private final Runnable renew;
  private final Optional<Duration> answer;

  /**
   * @param renew gives up every connection there is, since their server lets nothing be written any
   *     more, or keeps no more of their statements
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

  /** Does work that needs the connection itself. */
  <T> T withSql(Function<Sql, T> work) {
    return inTransaction(tx -> work.apply(((JpaTx) tx).sql()));
  }

  /**
   * The transaction is begun on its connection now and not at the first write, so that every read
   * is on that connection too. Asked only for the connection, EclipseLink may give one that commits
   * each statement by itself; on such a one nothing would ever be undone.
   */
  private Connection begin(EntityManager em) {
    em.getTransaction().begin();
    em.unwrap(UnitOfWork.class).beginEarlyTransaction();
    Connection connection = em.unwrap(Connection.class);
    try {
      if (connection.getAutoCommit()) {
        throw new IllegalStateException("the connection is in no transaction");
      }
      if (answer.isPresent()) { // until the connection is given back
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
      // the database undoes what a lost connection had begun, and why it was lost is known
      LOG.log(Level.FINE, "a transaction could not be undone", gone);
    } finally {
      em.close();
    }
  }
}
