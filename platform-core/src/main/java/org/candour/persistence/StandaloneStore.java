package org.candour.persistence;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import java.util.function.Function;
import org.candour.application.common.store.Store;

/** Opens the store outside the application server, for a command. */
public final class StandaloneStore {
  private static final int CONNECTIONS = 2;

  private StandaloneStore() {}

  /** Runs the work as the runtime user, on a schema that is already migrated. */
  public static <T> T use(String url, String user, String password, Function<Store, T> work)
      throws SQLException {
    Schema.requireMigrated(url, user, password);
    try (HikariDataSource connections =
            ConnectionPoolFactory.open(
                Schema.address(url, user, password),
                user,
                password,
                CONNECTIONS,
                DatabaseTimeouts.INTERACTIVE);
        CloseableStore store =
            new CloseableStore(StorePersistenceUnit.open(connections), connections)) {
      return work.apply(store);
    }
  }
}
