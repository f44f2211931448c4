package org.candour.deploy.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.deploy.database.TestDatabase;
import org.candour.deploy.released.Release;

/**
 * Leaves a case's projections as a node of release 1.0.0 would, the oldest that can serve beside
 * this one: it does not write the tables and columns that later migrations added.
 */
final class PreviousReleaseNode {
  /** That release marks each case that it writes with a digest, which is never all zeros. */
  private static final String OWN_DIGEST = "update review_case set derived = tag";

  /** Changes when a case gains an entry, or its deadlines are recalculated for a new calendar. */
  private static final String VERSION = "tag, reckoned_by";

  private static final Pattern TABLE = Pattern.compile("(create|alter) table (\\w+)");
  private static final Pattern COLUMN = Pattern.compile("add column (\\w+)");

  private final TestDatabase database;
  private final Set<String> newTables = new TreeSet<>();
  private final Map<String, List<String>> newColumns = new TreeMap<>();

  /** The primary key of each table that holds cases. */
  private final Map<String, String> keys = new HashMap<>();

  PreviousReleaseNode(TestDatabase database) throws IOException, SQLException {
    this.database = database;
    try (Connection connection = database.connect();
        Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "select table_name, group_concat(column_name) from information_schema.statistics"
                    + " where table_schema = database() and index_name = 'PRIMARY' group by table_name"
                    + " having table_name = 'review_case' or max(column_name in ('subject', 'case_id'))")) {
      while (rows.next()) {
        keys.put(rows.getString(1), rows.getString(2));
      }
    }
    for (Path file : Release.VERSION_1_0.laterMigrations()) {
      Stream.of(Files.readString(file).replaceAll("--.*", "").split(";", -1))
          .forEach(this::noteAdditions);
    }
  }

  private void noteAdditions(String statement) {
    Matcher table = TABLE.matcher(statement);
    if (!table.find() || !keys.containsKey(table.group(2))) {
      return;
    }
    if (table.group(1).equals("create")) {
      newTables.add(table.group(2));
    } else if (!newTables.contains(table.group(2))) {
      COLUMN
          .matcher(statement)
          .results()
          .forEach(
              column ->
                  newColumns
                      .computeIfAbsent(table.group(2), name -> new ArrayList<>())
                      .add(column.group(1)));
    }
  }

  /** Makes a write, and then undoes it in whatever the previous release does not know. */
  void write(Runnable write) {
    try (Connection connection = database.connect();
        Statement sql = connection.createStatement()) {
      for (String table : newTables) {
        sql.execute("create temporary table old_%1$s select * from %1$s".formatted(table));
      }
      for (String table : newColumns.keySet()) {
        sql.execute(
            "create temporary table old_%1$s select %2$s, %3$s from %1$s"
                .formatted(table, keys.get(table), String.join(", ", newColumns.get(table))));
      }
      sql.execute("create temporary table cases_before select " + VERSION + " from review_case");
      write.run();
      sql.execute(OWN_DIGEST + " where (" + VERSION + ") not in (select * from cases_before)");
      clear(sql);
      for (String table : newTables) {
        sql.execute("insert into %1$s select * from old_%1$s".formatted(table));
      }
      for (String table : newColumns.keySet()) {
        sql.execute(
            "update %1$s t join old_%1$s o using (%2$s) set %3$s"
                .formatted(table, keys.get(table), assignments(table, "o.%s")));
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Leaves every case as if only the previous release had written it, and had yet to summarise it.
   */
  void rewriteEveryCase() {
    try (Connection connection = database.connect();
        Statement sql = connection.createStatement()) {
      clear(sql);
      sql.execute(OWN_DIGEST);
      sql.execute("delete from case_summary");
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private void clear(Statement sql) throws SQLException {
    sql.execute("set foreign_key_checks = 0");
    for (String table : newTables) {
      sql.execute("delete from " + table);
    }
    for (String table : newColumns.keySet()) {
      sql.execute("update %s t set %s".formatted(table, assignments(table, "default(t.%s)")));
    }
  }

  private String assignments(String table, String value) {
    return newColumns.get(table).stream()
        .map(column -> "t." + column + " = " + value.formatted(column))
        .collect(Collectors.joining(", "));
  }
}
