package org.candour.persistence;

import com.zaxxer.hikari.HikariConfigMXBean;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.persistence.EntityManagerFactory;
import javax.sql.DataSource;
import org.candour.application.common.store.Store;
import org.candour.proof.TreeHeadDirectory;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * The CDI producer of the store inside the server. It reads {@code candour.jdbc.url} and the
 * runtime user's {@code .user} and {@code .password} from MicroProfile Config. The URL has already
 * been completed by {@link Schema#address}.
 */
@ApplicationScoped
public class StoreProducer {
  private static final int CONNECTIONS = 32;

  @SuppressWarnings("NullAway.Init")
  private HikariDataSource connections;

  @SuppressWarnings("NullAway.Init")
  private EntityManagerFactory factory;

  @PostConstruct
  void open() {
    connections =
        ConnectionPoolFactory.open(
            setting("url"),
            setting("user"),
            setting("password"),
            CONNECTIONS,
            DatabaseTimeouts.INTERACTIVE);
    factory = StorePersistenceUnit.open(connections);
  }

  private static String setting(String name) {
    return ConfigProvider.getConfig().getValue("candour.jdbc." + name, String.class);
  }

  @PreDestroy
  void close() {
    factory.close();
    connections.close();
  }

  @Produces
  @ApplicationScoped
  DataSource connections() {
    return connections;
  }

  /** Exposes the pool's statistics for monitoring. */
  @Produces
  HikariPoolMXBean pool() {
    return connections.getHikariPoolMXBean();
  }

  @Produces
  HikariConfigMXBean limits() {
    return connections;
  }

  @Produces
  @ApplicationScoped
  Store store(TreeHeadDirectory folder) {
    JpaStore store = new JpaStore(factory, connections.getHikariPoolMXBean()::softEvictConnections);
    TimestampRoundTripCheck.check(store);
    return store.loggingTo(folder);
  }
}
