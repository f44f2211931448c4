package org.candour.persistence.backup;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.candour.persistence.sql.Sql;
import org.candour.persistence.sql.SqlFailureException;

/**
 * The binary log position of a consistent snapshot, from which the server's own tools can do
 * point-in-time recovery.
 *
 * @param place {@code file} and {@code position}, or {@code gtids} for the transactions in the
 *     snapshot; empty if there is no binary log or the schema owner may not query it
 */
record BinlogPosition(Map<String, String> place) {
  private static final int ATTEMPTS = 30;
  private static final String FILE = "file";
  private static final String POSITION = "position";

  /**
   * Starts a consistent snapshot on the connection and returns its position.
   *
   * @param other a second connection of the same user, used to block writes briefly; needed only on
   *     MySQL
   */
  static BinlogPosition begin(Connection connection, Connection other, Collection<String> tables)
      throws SQLException {
    Sql sql = new Sql(connection);
    if (connection.getMetaData().getDatabaseProductVersion().contains("MariaDB")) {
      start(connection);
      return new BinlogPosition(ofSnapshot(sql));
    }
    if (!sql.query("select @@log_bin", row -> row.getBoolean(1), List.of()).contains(true)) {
      start(connection);
      return new BinlogPosition(Map.of());
    }
    // a transaction's changes become visible slightly before the server counts it as executed
    lock(other, tables);
    start(connection);
    Map<String, String> place = currentPosition(new Sql(other));
    try (Statement statement = other.createStatement()) {
      statement.execute("unlock tables");
    }
    return new BinlogPosition(place);
  }

  private static void start(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("start transaction with consistent snapshot");
    }
  }

  /** Reads the position that MariaDB reports for the snapshot itself. */
  private static Map<String, String> ofSnapshot(Sql sql) {
    Map<String, String> all = new TreeMap<>();
    sql.query(
        "show status like 'binlog_snapshot_%'",
        row -> all.put(row.getString(1).toLowerCase(Locale.ROOT), row.getString(2)), List.of());
    String file = all.getOrDefault("binlog_snapshot_file", "");
    return file.isEmpty()
        ? Map.of()
        : Map.of(FILE, file, POSITION, all.getOrDefault("binlog_snapshot_position", ""));
  }

  /** Read-locks the tables, using short attempts so that writers can proceed in between. */
  private static void lock(Connection other, Collection<String> tables) throws SQLException {
    String all = tables.stream().map(t -> "`" + t + "` read").collect(Collectors.joining(", "));
    try (Statement statement = other.createStatement()) {
      statement.execute("set session lock_wait_timeout = 1");
      for (int attempt = 1; ; attempt++) {
        try {
          statement.execute("lock tables " + all);
          return;
        } catch (SQLException e) {
          if (attempt == ATTEMPTS) {
            throw e;
          }
        }
      }
    }
  }

  private static Map<String, String> currentPosition(Sql sql) {
    Map<String, String> place = new TreeMap<>();
    try {
      sql.query(
          "show binary log status",
          row -> {
            place.put(FILE, row.getString(1));
            return place.put(POSITION, row.getString(2));
          },
          List.of());
    } catch (SqlFailureException e) {
      // that needs the REPLICATION CLIENT privilege; any user may read the executed GTIDs
      sql.strings("select replace(@@global.gtid_executed, '\\n', '')", List.of()).stream()
          .filter(gtids -> !gtids.isEmpty())
          .forEach(gtids -> place.put("gtids", gtids));
    }
    return place;
  }
}
