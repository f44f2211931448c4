package org.candour.persistence;

import com.zaxxer.hikari.HikariDataSource;
import jakarta.persistence.EntityManagerFactory;

/** A store that owns its connection pool. The caller must close it. */
public final class CloseableStore extends JpaStore implements AutoCloseable {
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

  @Override
  public void close() {
    factory.close();
    connections.close();
  }
}
