package org.candour.deploy.database;

import com.mysql.cj.jdbc.Driver;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPInputStream;
import org.candour.deploy.settings.DataDirectory;
import org.candour.deploy.settings.StartupException;
import org.candour.persistence.Schema;

/** A database that one test has to itself until it closes it. */
public final class TestDatabase implements AutoCloseable {
  private static final AtomicInteger CREATED = new AtomicInteger();
  private static final Queue<String> REUSABLE = new ConcurrentLinkedQueue<>();

  private final EmbeddedDatabase server;
  private final String schema;
  private final Runnable release;

  private TestDatabase(EmbeddedDatabase server, String schema, Runnable release) {
    this.server = server;
    this.schema = schema;
    this.release = release;
  }

  /** Returns a database on the shared server, for a test that creates or alters the tables. */
  public static TestDatabase withoutTables() {
    String schema = "candour" + CREATED.incrementAndGet();
    SharedDatabaseServer.createSchema(schema);
    return new TestDatabase(SharedDatabaseServer.get(), schema, () -> {});
  }

  /**
   * Returns a migrated database without rows on the shared server. It is emptied and reused,
   * because migrating takes seconds, so the test must not alter its tables.
   */
  public static TestDatabase migrated() throws SQLException {
    String schema =
        Objects.requireNonNullElseGet(REUSABLE.poll(), () -> withoutTables().migrate().schema);
    TestDatabase database =
        new TestDatabase(SharedDatabaseServer.get(), schema, () -> REUSABLE.add(schema));
    database.truncate();
    return database;
  }

  /** Starts a server with the production settings, and returns its database without migrating. */
  public static TestDatabase onOwnServer(DataDirectory home) throws StartupException {
    EmbeddedDatabase server = EmbeddedDatabase.start(TestDataDirectories.PROGRAMS, home);
    return new TestDatabase(server, "candour", server::close);
  }

  public TestDatabase migrate() {
    DatabaseLogin owner = owner();
    Schema.migrate(
        owner.url(), owner.user(), owner.password(), runtime().user(), runtime().password());
    return this;
  }

  public DatabaseLogin owner() {
    return inSchema(server.owner());
  }

  public DatabaseLogin runtime() {
    return inSchema(server.runtime());
  }

  private DatabaseLogin inSchema(DatabaseLogin login) {
    return new DatabaseLogin(
        login.url().replace("/candour?", "/" + schema + "?"), login.user(), login.password());
  }

  /** Returns the environment with which a service or command uses this as its external database. */
  public Map<String, String> settings() {
    return Map.of(
        "CANDOUR_DB_URL", runtime().url(),
        "CANDOUR_DB_OWNER_USER", owner().user(),
        "CANDOUR_DB_OWNER_PASSWORD", owner().password(),
        "CANDOUR_DB_USER", runtime().user(),
        "CANDOUR_DB_PASSWORD", runtime().password());
  }

  /** Connects as the owner. */
  public Connection connect() throws SQLException {
    Properties login = new Properties();
    login.setProperty("user", owner().user());
    login.setProperty("password", owner().password());
    return new Driver().connect(owner().url(), login);
  }

  /** Loads a gzipped dump with the database's own client, because it contains binary data. */
  public void load(Path dump) throws IOException, InterruptedException {
    URI address = URI.create(owner().url().substring("jdbc:".length()));
    ProcessBuilder client =
        MariaDbClient.command(
            "--protocol=tcp",
            "--host=" + address.getHost(),
            "--port=" + address.getPort(),
            "--user=" + owner().user(),
            schema);
    client.environment().put("MYSQL_PWD", owner().password());
    try (InputStream sql = new GZIPInputStream(Files.newInputStream(dump))) {
      MariaDbClient.run(client, sql);
    }
  }

  /** Copies the rows of these partnerships from another migrated database on the same server. */
  public void copyFrom(TestDatabase source, List<String> partnerships) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute("set foreign_key_checks = 0");
      for (Map.Entry<String, List<String>> table : columnsByTable(statement).entrySet()) {
        if (table.getValue().contains("partnership")) {
          // "select *" would leave out invisible columns
          statement.execute(
              "insert into %1$s (`%2$s`) select `%2$s` from %3$s.%1$s where partnership in ('%4$s')"
                  .formatted(
                      table.getKey(),
                      String.join("`, `", table.getValue()),
                      source.schema,
                      String.join("', '", partnerships)));
        }
      }
    }
  }

  /** Returns a checksum of each table's rows. */
  public Map<String, String> checksums() throws SQLException {
    Map<String, String> checksums = new TreeMap<>();
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      for (String table : columnsByTable(statement).keySet()) {
        try (ResultSet row = statement.executeQuery("checksum table " + table)) {
          row.next();
          checksums.put(table, row.getString(2));
        }
      }
    }
    return checksums;
  }

  /** Unlike deleting, truncating does not fire the triggers of append-only tables. */
  private void truncate() throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute("set foreign_key_checks = 0");
      for (String table : columnsByTable(statement).keySet()) {
        try (ResultSet rows = statement.executeQuery("select 1 from " + table + " limit 1")) {
          if (rows.next()) {
            statement.execute("truncate table " + table);
          }
        }
      }
    }
  }

  private static Map<String, List<String>> columnsByTable(Statement statement) throws SQLException {
    Map<String, List<String>> columns = new TreeMap<>();
    try (ResultSet rows =
        statement.executeQuery(
            "select table_name, column_name from information_schema.columns"
                + " where table_schema = database() and table_name <> 'flyway_schema_history'")) {
      while (rows.next()) {
        columns
            .computeIfAbsent(rows.getString(1), table -> new ArrayList<>())
            .add(rows.getString(2));
      }
    }
    return columns;
  }

  @Override
  public void close() {
    release.run();
  }
}
