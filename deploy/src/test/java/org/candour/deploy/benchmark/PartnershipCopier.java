package org.candour.deploy.benchmark;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.store.Ids;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/**
 * Fills a database with copies of one demo partnership, inside the database server. Each copy has
 * its own people. The journals keep the hashes of the originals, so {@code verify} rejects them.
 */
final class PartnershipCopier {
  /** The tables that are copied for each partnership, but not for each added case. */
  private static final List<String> OTHER_TABLES =
      List.of(
          "partnership",
          "calendar",
          "person",
          "appointment",
          "reference_counter",
          "meeting",
          "meeting_item",
          "item_guest",
          "past_review",
          "past_item",
          "attached_file",
          "file_entry",
          "file_text",
          "outbox");

  /** One case in this many is open. */
  static final int OPEN_ONE_IN = 10;

  /** The condition on {@code past_review} for one that has ended and has no action left to do. */
  static final String FINISHED_IMPORT =
      "state = 'FINISHED' and (partnership, id) not in (select partnership, review_id"
          + " from past_item where kind = 'ACTION' and done_on is null)";

  private static final String MODEL = SmallHeapService.PARTNERSHIP;
  private static final String MODEL_JOURNAL = Ids.ofPartnership(new PartnershipId(MODEL));

  /** Ends each person's id in the template, and is replaced by the number of the copy. */
  private static final String MARKER = "-copy0";

  /** Begins the name of each table of the template. */
  private static final String TEMPLATE = "template_";

  private final DatabaseLogin owner;
  private final Map<String, List<Column>> tables = new TreeMap<>();

  /** The tables that hold a case, each with its case id column. */
  private final Map<String, String> caseTables =
      new TreeMap<>(Map.of("subject", "id", "review_case", "id"));

  private record Column(String name, boolean isText) {}

  /** A case's id and reference. */
  private record Model(String id, String reference) {}

  PartnershipCopier(DatabaseLogin owner) {
    this.owner = owner;
  }

  static PartnershipId partnership(int copy) {
    return new PartnershipId("area-%04d".formatted(copy));
  }

  /** Returns the id that a demo user has in a copy. */
  static PersonId person(String demoUser, int copy) {
    return new PersonId(demoUser + "-copy" + copy);
  }

  /** Writes copies 1 to {@code copies}, without frameworks, each with at least this many cases. */
  void copy(int copies, int casesEach) throws Exception {
    try (Connection connection = connect()) {
      findTables(connection);
      createTemplate(connection);
      addCases(connection, casesEach);
      Map<String, String> inserts = new TreeMap<>();
      for (String table : tables.keySet()) {
        inserts.put(table, copyStatement(connection, table));
      }
      List<String> triggers = dropUpdateTriggers(connection);
      Throughput.perSecond(2, copies, index -> writeCopy(inserts.values(), index + 1));
      for (String trigger : triggers) {
        execute(connection, trigger);
      }
      for (String table : tables.keySet()) {
        execute(connection, "drop table template_" + table);
        execute(connection, "analyze table " + table);
      }
    }
  }

  /**
   * Multiplies the closed cases and the finished imported reviews of a copy, after {@link #copy}.
   * The added ones sort as the oldest.
   */
  void multiplyHistory(int copy, int times) throws SQLException {
    String partnership = partnership(copy).value();
    try (Connection connection = connect()) {
      List<String> triggers = dropUpdateTriggers(connection);
      List<Model> closed = models(connection, "", partnership, "concluded");
      Model original = closed.get(closed.size() - 1);
      copyCase(
          connection,
          "",
          partnership,
          original,
          "00",
          "seq_1_to_%d where true".formatted(closed.size() * (times - 1)));
      multiplyPastReviews(connection, partnership, times);
      for (String trigger : triggers) {
        execute(connection, trigger);
      }
    }
  }

  private void multiplyPastReviews(Connection connection, String partnership, int times)
      throws SQLException {
    List<String> finished =
        strings(
            connection,
            "select id from past_review where partnership = '%s' and %s"
                .formatted(partnership, FINISHED_IMPORT));
    for (Map.Entry<String, String> table :
        Map.of("past_review", "id", "past_item", "review_id").entrySet()) {
      Map<String, String> changed =
          Map.of(
              table.getValue(),
              "concat(lpad(seq, 4, '0'), substr(%s, 5))".formatted(table.getValue()),
              "reference",
              "concat(reference, '-', seq)");
      execute(
          connection,
          insert(
                  table.getKey(),
                  table.getKey(),
                  column -> changed.getOrDefault(column.name(), column.name()))
              + " from %s, seq_2_to_%d where partnership = '%s' and %s in ('%s')"
                  .formatted(
                      table.getKey(),
                      times,
                      partnership,
                      table.getValue(),
                      String.join("', '", finished)));
    }
  }

  /** A table holds a case if its key starts with one, so a new projection is copied too. */
  private void findTables(Connection connection) throws SQLException {
    for (String row :
        strings(
            connection,
            "select concat(table_name, ' ', column_name) from information_schema.statistics"
                + " where table_schema = database() and index_name = 'PRIMARY'"
                + " and seq_in_index = 2 and column_name in ('subject', 'case_id')"
                // a referred text is rare, so it must not multiply with its case
                + " and table_name <> 'disclosure_task'")) {
      String[] tableAndColumn = row.split(" ", 2);
      if (!OTHER_TABLES.contains(tableAndColumn[0])) {
        caseTables.put(tableAndColumn[0], tableAndColumn[1]);
      }
    }
    for (String table :
        Stream.concat(caseTables.keySet().stream(), OTHER_TABLES.stream()).toList()) {
      tables.put(table, columns(connection, table));
    }
  }

  /**
   * MariaDB 11.4.5 fails "insert ... select" on a table with an update trigger. Returns the
   * statements that restore them.
   */
  private static List<String> dropUpdateTriggers(Connection connection) throws SQLException {
    String from =
        " from information_schema.triggers where trigger_schema = database() and event_manipulation = 'UPDATE'";
    List<String> restore =
        strings(
            connection,
            "select concat_ws(' ', 'create trigger', trigger_name, action_timing, 'update on', event_object_table, 'for each row', action_statement)"
                + from);
    for (String name : strings(connection, "select trigger_name" + from)) {
      execute(connection, "drop trigger " + name);
    }
    return restore;
  }

  private Connection connect() throws SQLException {
    Connection connection =
        DriverManager.getConnection(owner.url(), owner.user(), owner.password());
    execute(connection, "set foreign_key_checks = 0");
    return connection;
  }

  private void createTemplate(Connection connection) throws SQLException {
    List<String> people =
        strings(connection, "select person from person where partnership = '" + MODEL + "'");
    for (String table : tables.keySet()) {
      execute(connection, "create table template_%1$s like %1$s".formatted(table));
      execute(
          connection,
          "alter table template_%s row_format = dynamic key_block_size = 0".formatted(table));
      execute(
          connection,
          insert("template_" + table, table, column -> inTemplate(table, column, people))
              + " from %s where partnership = '%s'".formatted(table, MODEL));
    }
    // packs and publications are not copied, so their files would look abandoned
    execute(
        connection,
        "delete from template_attached_file where id not in (select file from template_file_entry)");
  }

  /** Marks people, and dates the last writes a day back so that no job waits for them to settle. */
  private static String inTemplate(String table, Column column, List<String> people) {
    String value = column.name();
    if (Set.of("recorded", "recorded_at").contains(value)) {
      return value + " - interval 1 day";
    }
    if (table.equals("outbox") && value.equals("state")) {
      return "'sent'";
    }
    if (value.equals("changed")) {
      return "null";
    }
    if (column.isText() && !table.equals("file_text")) {
      for (String person : people) {
        value = "replace(%s, '%s', '%s')".formatted(value, person, person + MARKER);
      }
    }
    return value;
  }

  private void addCases(Connection connection, int cases) throws SQLException {
    List<Model> open = models(connection, TEMPLATE, MODEL, "open");
    List<Model> ended = models(connection, TEMPLATE, MODEL, "concluded");
    int existing = open.size() + ended.size();
    if (existing >= cases) {
      return;
    }
    String numbers = "seq_%d_to_%d where ".formatted(existing, cases - 1);
    for (int index = 0; index < open.size(); index++) {
      String turn =
          "seq mod %1$d = 0 and seq div %1$d mod %2$d = %3$d"
              .formatted(OPEN_ONE_IN, open.size(), index);
      copyCase(connection, TEMPLATE, MODEL, open.get(index), "01", numbers + turn);
    }
    for (int index = 0; index < ended.size(); index++) {
      String turn =
          "seq mod %d <> 0 and seq mod %d = %d".formatted(OPEN_ONE_IN, ended.size(), index);
      copyCase(connection, TEMPLATE, MODEL, ended.get(index), "01", numbers + turn);
    }
  }

  /**
   * Copies a case within its partnership.
   *
   * @param era the first two characters of the copies' ids
   * @param numbers a sequence table and its condition, with a row for each copy
   */
  private void copyCase(
      Connection connection,
      String tablePrefix,
      String partnership,
      Model model,
      String era,
      String numbers)
      throws SQLException {
    String replaced =
        "replace(replace(%%s, '%s', concat('%s', lpad(seq, 24, '0'))), '%s', concat('COPY-%s-', seq))"
            .formatted(model.id(), era, model.reference(), era);
    for (Map.Entry<String, String> table : caseTables.entrySet()) {
      String name = tablePrefix + table.getKey();
      execute(
          connection,
          insert(
                  name,
                  table.getKey(),
                  column -> column.isText() ? replaced.formatted(column.name()) : column.name())
              + " from %s, %s and partnership = '%s' and %s = '%s' order by seq"
                  .formatted(name, numbers, partnership, table.getValue(), model.id()));
    }
  }

  private static List<Model> models(
      Connection connection, String tablePrefix, String partnership, String status)
      throws SQLException {
    return strings(
            connection,
            ("select concat(id, ' ', reference) from %sreview_case"
                    + " where partnership = '%s' and not matter and status = '%s' order by id")
                .formatted(tablePrefix, partnership, status))
        .stream()
        .map(row -> row.split(" ", 2))
        .map(row -> new Model(row[0], row[1]))
        .toList();
  }

  /** Returns the statement that copies a template, replacing text only in columns that need it. */
  private String copyStatement(Connection connection, String table) throws SQLException {
    Map<String, String> values = new HashMap<>(Map.of("partnership", "@partnership"));
    for (Column column : tables.get(table)) {
      for (Map.Entry<String, String> variable :
          Map.of(MARKER, "@marker", MODEL_JOURNAL, "@journal").entrySet()) {
        String contains =
            "select 1 from template_%s where instr(%s, '%s') limit 1"
                .formatted(table, column.name(), variable.getKey());
        if (column.isText() && !strings(connection, contains).isEmpty()) {
          String value = values.getOrDefault(column.name(), column.name());
          values.put(
              column.name(),
              "replace(binary %s, '%s', %s)"
                  .formatted(value, variable.getKey(), variable.getValue()));
        }
      }
    }
    return insert(table, table, column -> values.getOrDefault(column.name(), column.name()))
        + " from template_"
        + table;
  }

  private void writeCopy(Collection<String> inserts, int copy) {
    try (Connection connection = connect()) {
      execute(
          connection,
          "set @partnership = '%s', @marker = '-copy%d', @journal = '%s'"
              .formatted(partnership(copy).value(), copy, Ids.ofPartnership(partnership(copy))));
      connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      connection.setAutoCommit(false);
      for (String insert : inserts) {
        execute(connection, insert);
      }
      connection.commit();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private String insert(String into, String like, Function<Column, String> value) {
    List<Column> columns = tables.get(like);
    return "insert into %s (%s) select %s"
        .formatted(
            into,
            columns.stream().map(Column::name).collect(Collectors.joining(", ")),
            columns.stream().map(value).collect(Collectors.joining(", ")));
  }

  /** Includes the invisible columns. */
  private static List<Column> columns(Connection connection, String table) throws SQLException {
    return strings(
            connection,
            "select concat(column_name, ' ', data_type) from information_schema.columns"
                + " where table_schema = database() and table_name = '%s'".formatted(table))
        .stream()
        .map(row -> row.split(" ", 2))
        .map(row -> new Column(row[0], row[1].matches("varchar|.*text|.*blob")))
        .toList();
  }

  /** Returns the first column of a query's rows. */
  static List<String> strings(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      List<String> values = new ArrayList<>();
      while (rows.next()) {
        values.add(rows.getString(1));
      }
      return values;
    }
  }

  static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
