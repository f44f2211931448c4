package org.candour.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.candour.persistence.row.Address;
import org.candour.persistence.row.NamedServers;
import org.candour.persistence.sql.Sql;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Of the servers in a JDBC URL")
class NamedServersTest {
  private static final String USER = "candour_test_named";

  @Test
  void one_that_can_be_written_to_is_worked_on(TestStore db) throws SQLException {
    DatabaseServer one = db.server();
    DatabaseServer other = EmbeddedServer.start("-other");
    try {
      for (DatabaseServer each : List.of(one, other)) {
        each.asAdministrator("create user " + USER + " identified by 'named'");
      }
      NamedServers both =
          new NamedServers(
              Address.complete(
                  "jdbc:mysql://127.0.0.1:%d,127.0.0.1:%d/".formatted(port(one), port(other))),
              USER,
              "named");
      assertEquals(port(one), workedOn(both));
      one.asAdministrator("set global read_only = 1");
      assertEquals(port(other), workedOn(both));
      one.asAdministrator("set global read_only = 0");
      assertEquals(port(other), workedOn(both), "the other one has what was written since");
      other.asAdministrator("set global read_only = 1");
      assertEquals(port(one), workedOn(both));
    } finally {
      one.asAdministrator("set global read_only = 0");
      one.asAdministrator("drop user " + USER);
      other.embedded().ifPresent(EmbeddedServer::stop);
    }
  }

  private static int port(DatabaseServer server) {
    return URI.create(server.url().substring("jdbc:".length())).getPort();
  }

  private static int workedOn(NamedServers servers) throws SQLException {
    try (Connection connection = servers.getConnection()) {
      return new Sql(connection).query("select @@port", row -> row.getInt(1), List.of()).get(0);
    }
  }
}
