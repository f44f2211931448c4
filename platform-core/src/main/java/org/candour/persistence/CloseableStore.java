package org.candour.persistence;

import com.zaxxer.hikari.HikariDataSource;
import jakarta.persistence.EntityManagerFactory;
import java.sql.SQLException;
import java.util.function.Function;
import org.candour.application.common.store.Store;

/** A store that owns its connection pool. The caller must close it. */
public final class CloseableStore extends JpaStore implements AutoCloseable {
  private static final int COMMAND_CONNECTIONS = 2;

  private final EntityManagerFactory factory;
  private final HikariDataSource connections;

  CloseableStore(EntityManagerFactory factory, HikariDataSource connections) {
    super(factory, connections.getHikariPoolMXBean()::softEvictConnections);
    this.factory = factory;
    this.connections = connections;
  }

  static CloseableStore checked(HikariDataSource connections) {
    CloseableStore store = new CloseableStore(StorePersistenceUnit.open(connections), connections);
    try {
      TimestampRoundTripCheck.check(store);
      return store;
    } catch (RuntimeException e) {
      store.close();
      throw e;
    }
  }

  /**
   * Runs a command's work outside the application server, as the runtime user, on a schema that is
   * already migrated.
   */
  public static <T> T use(String url, String user, String password, Function<Store, T> work)
      throws SQLException {
    Schema.requireMigrated(url, user, password);
    try (HikariDataSource connections =
            ConnectionPoolFactory.open(
                Schema.address(url, user, password),
                user,
                password,
                COMMAND_CONNECTIONS,
                DatabaseTimeouts.INTERACTIVE);
        CloseableStore store =
            new CloseableStore(StorePersistenceUnit.open(connections), connections)) {
      return work.apply(store);
    }
  }

  @Override
  public void close() {
    factory.close();
    connections.close();
  }
}
