package org.candour.persistence;

import org.candour.persistence.jpa.JdbcUrl;

/** Opens the store outside the server, for tests. */
public final class TestStoreFactory {
  private TestStoreFactory() {}

  /**
   * Opens the store as the runtime user, with its own connection pool. Missing settings are added
   * to the JDBC URL. The schema must already exist (see {@link Schema}).
   */
  public static CloseableStore open(String url, String user, String password, int connections) {
    return CloseableStore.checked(
        ConnectionPoolFactory.open(
            JdbcUrl.complete(url), user, password, connections, DatabaseTimeouts.BATCH));
  }
}
