package org.candour.deploy.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.candour.deploy.settings.DataDirectory;
import org.candour.deploy.settings.StartupException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The embedded database")
class EmbeddedDatabaseTest {
  private static DataDirectory home;
  private static EmbeddedDatabase database;

  @BeforeAll
  static void start() throws StartupException {
    home = DataDirectory.acquire(TestDataDirectories.fresh());
    database = EmbeddedDatabase.start(TestMariaDb.PROGRAMS, home, Duration.ofSeconds(1));
  }

  @AfterAll
  static void stop() {
    database.close();
    home.close();
  }

  @Test
  void refuses_root_over_the_network() {
    DatabaseLogin root = new DatabaseLogin(database.runtime().url(), "root", "");
    assertEquals("28000", assertThrows(SQLException.class, () -> connect(root)).getSQLState());
  }

  @Test
  void refuses_anonymous_users() {
    DatabaseLogin nobody = new DatabaseLogin(database.runtime().url(), "", "");
    assertThrows(SQLException.class, () -> connect(nobody));
  }

  @Test
  void gives_the_runtime_user_no_grants_by_default() throws SQLException {
    try (Connection owner = connect(database.owner());
        Statement statement = owner.createStatement()) {
      statement.execute("CREATE TABLE IF NOT EXISTS not_granted (id INT PRIMARY KEY)");
    }
    assertThrows(SQLException.class, () -> connect(database.runtime()));
  }

  @Test
  @Tag("long")
  void restarts_automatically_when_killed() throws Exception {
    DatabaseCrash.in(home.folder());
    Awaitility.await("the restart")
        .atMost(Duration.ofMinutes(2))
        .ignoreExceptionsInstanceOf(SQLException.class)
        .until(() -> query("SELECT 'back'").equals("back"));
  }

  @Test
  void makes_no_key_pair_at_start() throws SQLException {
    assertEquals("DISABLED", query("SELECT @@have_ssl"));
  }

  @Test
  void makes_an_acknowledged_commit_durable() throws SQLException {
    assertEquals("1", query("SELECT @@innodb_flush_log_at_trx_commit"));
  }

  @Test
  void keeps_microseconds() throws SQLException {
    assertEquals("1.000001", query("SELECT TIME_TO_SEC(TIMEDIFF('00:00:02.000001', '00:00:01'))"));
  }

  @Test
  void ends_a_long_query_even_if_its_client_has_gone() throws SQLException {
    try (Connection connection = connect(database.owner());
        Statement statement = connection.createStatement()) {
      statement.setQueryTimeout(
          10); // so that this test ends even if the server does not end the query
      statement.execute("SET SESSION max_statement_time = @@global.max_statement_time");
      SQLException ended =
          assertThrows(
              SQLException.class,
              () ->
                  statement
                      .executeQuery(
                          "SELECT SUM(a.seq * b.seq) FROM seq_1_to_1000000 a, seq_1_to_1000000 b")
                      .next());
      assertTrue(
          String.valueOf(ended.getMessage()).contains("max_statement_time"), ended::toString);
    }
  }

  @Test
  void lets_the_owner_take_as_long_as_a_migration_needs() throws SQLException {
    assertEquals("1", query("SELECT @@max_statement_time = 0"));
  }

  @Test
  void does_not_reveal_its_passwords() {
    assertFalse(database.owner().toString().contains(database.owner().password()));
  }

  private static String query(String sql) throws SQLException {
    try (Connection connection = connect(database.owner());
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      rows.next();
      return rows.getString(1);
    }
  }

  private static Connection connect(DatabaseLogin access) throws SQLException {
    return DriverManager.getConnection(access.url(), access.user(), access.password());
  }
}
