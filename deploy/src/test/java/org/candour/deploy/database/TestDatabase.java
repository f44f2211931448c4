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
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.candour.deploy.settings.DataDirectory;
import org.candour.deploy.settings.StartupException;
import org.candour.persistence.Schema;
import org.jspecify.annotations.Nullable;

/** A database that one test has to itself until it closes it. */
public final class TestDatabase implements AutoCloseable {
  private static final AtomicInteger CREATED = new AtomicInteger();
  private static final Deque<String> REUSABLE = new ConcurrentLinkedDeque<>();
  private static @Nullable List<Table> migratedTables;

  private final EmbeddedDatabase server;
  private final String schema;
  private final boolean reusable;
  private final Runnable release;

  private TestDatabase(EmbeddedDatabase server, String schema, boolean reusable, Runnable release) {
    this.server = server;
    this.schema = schema;
    this.reusable = reusable;
    this.release = release;
  }

  /** Returns a database on the shared server, for a test that creates or alters the tables. */
  public static TestDatabase withoutTables() {
    String schema = "candour" + CREATED.incrementAndGet();
    SharedDatabaseServer.createSchema(schema);
    return new TestDatabase(SharedDatabaseServer.get(), schema, false, () -> {});
  }

  /**
   * Returns a migrated database without rows on the shared server. It is emptied and reused,
   * because migrating takes seconds, so the test must not alter its tables.
   */
  public static TestDatabase migrated() throws SQLException {
    String schema =
        Objects.requireNonNullElseGet(
            REUSABLE.poll(), () -> withoutTables().migrate().uncompressed().schema);
    TestDatabase database =
        new TestDatabase(SharedDatabaseServer.get(), schema, true, () -> REUSABLE.push(schema));
    database.deleteRows();
    return database;
  }

  /** Starts a server with the production settings, and returns its database without migrating. */
  public static TestDatabase onOwnServer(DataDirectory home) throws StartupException {
    EmbeddedDatabase server = EmbeddedDatabase.start(TestMariaDb.PROGRAMS, home);
    return new TestDatabase(server, "candour", false, server::close);
  }

  public TestDatabase migrate() {
    DatabaseLogin owner = owner();
    Schema.migrate(
        owner.url(), owner.user(), owner.password(), runtime().user(), runtime().password());
    return this;
  }

  /** Stores the compressed tables plainly, which changes only their size and speed. */
  public TestDatabase uncompressed() {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      for (String table : List.of("journal_entry", "due")) {
        statement.execute("alter table " + table + " row_format = dynamic key_block_size = 0");
      }
      return this;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns whether another test gets this database after it is closed. */
  public boolean isReusable() {
    return reusable;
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
      for (Table table : source.tablesWithRows(statement)) {
        if (table.columns().contains("`partnership`")) {
          // MariaDB 11.4.5 refuses a column list here if the table has a trigger.
          String select =
              table.hasInvisibleColumns()
                  ? "(%1$s) select %1$s".formatted(table.columns())
                  : "select *";
          statement.execute(
              "insert into %1$s %2$s from %3$s.%1$s where partnership in ('%4$s')"
                  .formatted(
                      table.name(), select, source.schema, String.join("', '", partnerships)));
        }
      }
    }
  }

  /** Returns a checksum of each table's rows. */
  public Map<String, String> checksums() throws SQLException {
    Map<String, String> checksums = new TreeMap<>();
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      for (Table table : tables(statement)) {
        try (ResultSet row = statement.executeQuery("checksum table " + table.name())) {
          row.next();
          checksums.put(table.name(), row.getString(2));
        }
      }
    }
    return checksums;
  }

  private void deleteRows() throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute("set foreign_key_checks = 0");
      for (Table table : tablesWithRows(statement)) {
        try {
          statement.execute("delete from " + table.name());
        } catch (SQLException appendOnly) {
          statement.execute("truncate table " + table.name()); // slower, but fires no trigger
        }
      }
    }
  }

  private record Table(String name, String columns, boolean hasInvisibleColumns) {}

  private List<Table> tablesWithRows(Statement statement) throws SQLException {
    List<Table> tables = migratedTables(statement);
    String query =
        tables.stream()
            .map(table -> "exists (select 1 from %s.%s)".formatted(schema, table.name()))
            .collect(Collectors.joining(", ", "select ", ""));
    List<Table> withRows = new ArrayList<>();
    try (ResultSet row = statement.executeQuery(query)) {
      row.next();
      for (int index = 0; index < tables.size(); index++) {
        if (row.getBoolean(index + 1)) {
          withRows.add(tables.get(index));
        }
      }
    }
    return withRows;
  }

  /** Asks the server once, because every migrated database has the same tables. */
  private static synchronized List<Table> migratedTables(Statement statement) throws SQLException {
    if (migratedTables == null) {
      migratedTables = tables(statement);
    }
    return migratedTables;
  }

  private static List<Table> tables(Statement statement) throws SQLException {
    List<Table> tables = new ArrayList<>();
    try (ResultSet rows =
        statement.executeQuery(
            "select table_name, group_concat('`', column_name, '`'), max(extra like '%invisible%')"
                + " from information_schema.columns where table_schema = database()"
                + " and table_name <> 'flyway_schema_history' group by table_name")) {
      while (rows.next()) {
        tables.add(new Table(rows.getString(1), rows.getString(2), rows.getBoolean(3)));
      }
    }
    return tables;
  }

  @Override
  public void close() {
    release.run();
  }
}
