package org.candour.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.candour.persistence.jpa.FailoverDataSource;
import org.candour.persistence.jpa.JdbcUrl;
import org.candour.persistence.sql.Sql;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Of the servers in a JDBC URL")
@Tag("long")
class FailoverDataSourceTest {
  private static final String USER = "candour_test_named";

  @Test
  void a_writable_one_is_used(TestStore db) throws SQLException {
    DatabaseServer databaseServer = db.server();
    DatabaseServer other = EmbeddedServer.start("-other");
    try {
      for (DatabaseServer each : List.of(databaseServer, other)) {
        each.asAdministrator("create user " + USER + " identified by 'named'");
      }
      FailoverDataSource both =
          new FailoverDataSource(
              JdbcUrl.complete(
                  "jdbc:mysql://127.0.0.1:%d,127.0.0.1:%d/"
                      .formatted(port(databaseServer), port(other))),
              USER,
              "named");
      assertEquals(port(databaseServer), connectedPort(both));
      databaseServer.asAdministrator("set global read_only = 1");
      assertEquals(port(other), connectedPort(both));
      databaseServer.asAdministrator("set global read_only = 0");
      assertEquals(port(other), connectedPort(both), "the other one has what was written since");
      other.asAdministrator("set global read_only = 1");
      assertEquals(port(databaseServer), connectedPort(both));
    } finally {
      databaseServer.asAdministrator("set global read_only = 0");
      databaseServer.asAdministrator("drop user " + USER);
      other.embedded().ifPresent(EmbeddedServer::stop);
    }
  }

  private static int port(DatabaseServer server) {
    return URI.create(server.url().substring("jdbc:".length())).getPort();
  }

  private static int connectedPort(FailoverDataSource servers) throws SQLException {
    try (Connection connection = servers.getConnection()) {
      return new Sql(connection).query("select @@port", row -> row.getInt(1), List.of()).get(0);
    }
  }
}
