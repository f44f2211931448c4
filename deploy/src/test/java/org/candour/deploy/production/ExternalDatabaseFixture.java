package org.candour.deploy.production;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.candour.deploy.database.EmbeddedDatabase;
import org.candour.deploy.database.TestMariaDb;
import org.candour.deploy.launch.CommandRun;
import org.candour.deploy.launch.DatabaseClient;
import org.candour.deploy.settings.DataDirectory;
import org.candour.deploy.settings.StartupException;
import org.candour.persistence.CloseableStore;
import org.candour.persistence.StandaloneStoreFactory;

/**
 * A database server that the service did not start. It is the one named by {@code
 * candour.test.url}, as in the store tests, or else the bundled MariaDB with none of the service's
 * accounts. An administrator creates the database and the two users with the statements in
 * docs/install.md.
 */
final class ExternalDatabaseFixture implements AutoCloseable {
  private static final Path PAGE = Path.of("docs/install.md");

  static final String OWNER = "candour_owner";
  static final String OWNER_PASSWORD = "the \"owner\" of all";
  static final String RUNTIME = "candour_app";
  static final String RUNTIME_PASSWORD = "c@ndour & sons=1";

  /** A new server may have an anonymous user, which takes precedence over all others. */
  static final String NOBODY = "drop user if exists ''@localhost;";

  private final String url;
  private final Administrator administrator;
  private final Runnable stop;

  private ExternalDatabaseFixture(String url, Administrator administrator, Runnable stop) {
    this.url = url;
    this.administrator = administrator;
    this.stop = stop;
  }

  static {
    try {
      // the launcher may have registered another copy, which this class cannot use
      Class.forName("com.mysql.cj.jdbc.Driver");
    } catch (ClassNotFoundException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  /** Executes SQL with full privileges. */
  @FunctionalInterface
  private interface Administrator {
    void does(String sql) throws IOException, InterruptedException, SQLException;
  }

  static ExternalDatabaseFixture start()
      throws StartupException, IOException, InterruptedException, SQLException {
    String named = System.getProperty("candour.test.url", "");
    return named.isBlank() ? startBundled() : on(named);
  }

  private static ExternalDatabaseFixture startBundled()
      throws StartupException, IOException, InterruptedException, SQLException {
    DataDirectory home =
        DataDirectory.acquire(Path.of("target/it", "foreign-" + UUID.randomUUID()));
    EmbeddedDatabase server = EmbeddedDatabase.start(TestMariaDb.PROGRAMS, home);
    Administrator root =
        sql -> CommandRun.of(new DatabaseClient(home.folder()).command(), sql).expect(0);
    root.does("drop database candour; drop user candour_owner, candour_runtime;" + statements());
    return new ExternalDatabaseFixture(
        server.owner().url().replaceFirst("[?].*", ""),
        root,
        () -> {
          server.close();
          home.close();
        });
  }

  private static ExternalDatabaseFixture on(String server)
      throws IOException, InterruptedException, SQLException {
    Administrator root =
        sql -> {
          try (Connection connection =
                  DriverManager.getConnection(
                      server + "?allowMultiQueries=true",
                      System.getProperty("candour.test.owner", "root"),
                      System.getProperty("candour.test.password", ""));
              Statement statement = connection.createStatement()) {
            statement.execute(sql);
          }
        };
    root.does(
        "drop database if exists candour; drop user if exists candour_owner, candour_app;"
            + NOBODY
            + statements());
    return new ExternalDatabaseFixture(server + "candour", root, () -> {});
  }

  /** Returns the statements from docs/install.md, with different passwords. */
  static String statements() throws IOException {
    String page = Files.readString(PAGE);
    int begin = page.indexOf("```sql\n") + "```sql\n".length();
    return page.substring(begin, page.indexOf("```", begin))
        .replace("owner-password", OWNER_PASSWORD)
        .replace("app-password", RUNTIME_PASSWORD);
  }

  /** Switches between writable and read-only, as on a server after failover. */
  void writable(boolean now) throws IOException, InterruptedException, SQLException {
    administrator.does("set global read_only = " + (now ? 0 : 1));
  }

  /** Returns the service's settings for this database. */
  Map<String, String> settings() {
    return settings(url);
  }

  /** Returns the service's settings for a database at this JDBC URL. */
  static Map<String, String> settings(String url) {
    return Map.of(
        "CANDOUR_DB_URL", url,
        "CANDOUR_DB_OWNER_USER", OWNER,
        "CANDOUR_DB_OWNER_PASSWORD", OWNER_PASSWORD,
        "CANDOUR_DB_USER", RUNTIME,
        "CANDOUR_DB_PASSWORD", RUNTIME_PASSWORD);
  }

  Connection asOwner() throws SQLException {
    return DriverManager.getConnection(url, OWNER, OWNER_PASSWORD);
  }

  Connection asRuntimeUser() throws SQLException {
    return DriverManager.getConnection(url, RUNTIME, RUNTIME_PASSWORD);
  }

  /** Opens the store as the service does. */
  CloseableStore open() {
    return StandaloneStoreFactory.open(url, RUNTIME, RUNTIME_PASSWORD, 1);
  }

  /** Executes a statement as the owner. */
  void update(String sql) throws SQLException {
    try (Connection owner = asOwner();
        Statement statement = owner.createStatement()) {
      statement.executeUpdate(sql);
    }
  }

  /** Runs a query as the owner and returns its first column. */
  List<String> query(String sql) throws SQLException {
    try (Connection owner = asOwner()) {
      return firstColumn(owner, sql);
    }
  }

  static List<String> firstColumn(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      List<String> all = new ArrayList<>();
      while (rows.next()) {
        all.add(rows.getString(1));
      }
      return all;
    }
  }

  /**
   * Returns a checksum of every table except those of the rate limits and of the jobs that run at
   * startup.
   */
  Map<String, String> contents() throws SQLException {
    List<String> tables =
        query(
            "select table_name from information_schema.tables"
                + " where table_schema = database() and table_name not in"
                + " ('lease', 'job_visit', 'pace', 'head_key', 'signed_head', 'head_leaf')");
    return checksums(url, tables);
  }

  static Map<String, String> checksums(String url, List<String> tables) throws SQLException {
    Map<String, String> sums = new TreeMap<>();
    try (Connection owner = DriverManager.getConnection(url, OWNER, OWNER_PASSWORD);
        Statement statement = owner.createStatement();
        ResultSet rows = statement.executeQuery("checksum table " + String.join(", ", tables))) {
      while (rows.next()) {
        sums.put(rows.getString(1), rows.getString(2));
      }
    }
    return sums;
  }

  @Override
  public void close() {
    stop.run();
  }
}
