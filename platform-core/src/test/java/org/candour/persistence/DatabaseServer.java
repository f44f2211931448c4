package org.candour.persistence;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;
import org.candour.persistence.jpa.JdbcUrl;

/**
 * The database server for persistence tests.
 *
 * <p>It is embedded unless {@code candour.test.url} (without a database, as in {@code
 * jdbc:mysql://host:3306/}), {@code candour.test.owner} and {@code candour.test.password} name one.
 * The owner must be allowed to create databases and users. The tests create the database {@code
 * candour_test} and the user {@code candour_test_app}, and drop both.
 */
public record DatabaseServer(
    String url, String owner, String password, Optional<EmbeddedServer> embedded) {
  static final String DATABASE = "candour_test";
  static final String RUNTIME = "candour_test_app";
  static final String RUNTIME_PASSWORD = "it's a \\ test";

  static DatabaseServer start() {
    String named = System.getProperty("candour.test.url", "");
    DatabaseServer server =
        named.isBlank()
            ? EmbeddedServer.start()
            : new DatabaseServer(
                named,
                System.getProperty("candour.test.owner", "root"),
                System.getProperty("candour.test.password", ""),
                Optional.empty());
    try {
      server.recreate();
    } catch (RuntimeException e) {
      server.embedded.ifPresent(EmbeddedServer::stop);
      throw e;
    }
    return server;
  }

  private void recreate() {
    asAdministrator("drop database if exists " + DATABASE);
    asAdministrator("drop user if exists '" + RUNTIME + "'@'%'");
    asAdministrator("create database " + DATABASE);
    migrate();
  }

  void migrate() {
    Schema.migrate(database(), owner, password, RUNTIME, RUNTIME_PASSWORD);
  }

  String database() {
    return url + DATABASE;
  }

  CloseableStore openStore(int connections) {
    String counted = database() + "?queryInterceptors=" + StatementRecorder.class.getName();
    // The tests use every statement in turn, so the usual cache would prepare each many times.
    String url = counted + "&prepStmtCacheSize=1000";
    return TestStoreFactory.open(url, RUNTIME, RUNTIME_PASSWORD, connections);
  }

  public Connection asOwner() throws SQLException {
    // batches inserts, for tests that need thousands of rows
    String url = database() + "?rewriteBatchedStatements=true";
    return DriverManager.getConnection(JdbcUrl.complete(url), owner, password);
  }

  public Connection asRuntimeUser() throws SQLException {
    return DriverManager.getConnection(JdbcUrl.complete(database()), RUNTIME, RUNTIME_PASSWORD);
  }

  void asAdministrator(String sql) {
    try (Connection c = DriverManager.getConnection(JdbcUrl.complete(url), owner, password);
        var statement = c.createStatement()) {
      statement.execute(sql);
    } catch (SQLException e) {
      throw new IllegalStateException(sql, e);
    }
  }

  void stop() {
    if (embedded.isPresent()) {
      embedded.get().stop();
    } else {
      asAdministrator("drop database " + DATABASE);
      asAdministrator("drop user '" + RUNTIME + "'@'%'");
    }
  }
}
