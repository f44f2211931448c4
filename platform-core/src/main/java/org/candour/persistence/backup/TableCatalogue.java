package org.candour.persistence.backup;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.candour.persistence.sql.Sql;

/**
 * The tables to export or back up, with their columns, parents first. They are read from the
 * schema, so new tables are included automatically.
 */
record TableCatalogue(Map<String, List<Column>> columns) {
  /**
   * Tables left out of an export: stored idempotent responses, the progress of jobs, the board's
   * figures for today, the filters of cases' words, unsent referrals, and emails and webhooks that
   * two installations would both send.
   */
  private static final Set<String> NOT_EXPORTED =
      Set.of(
          "reply",
          "outbox",
          "callback",
          "job_visit",
          "board_figures",
          "case_words",
          "referral_draft",
          "referral_draft_file");

  private static final String FLYWAY_HISTORY = "flyway_schema_history";

  /** The tenant column. */
  static final String WHOSE = "partnership";

  /** A column. Binary values are written as hex or as the text they contain. */
  record Column(String name, boolean binary) {}

  /** Returns the tables that hold a partnership's data. */
  static TableCatalogue of(Sql sql) {
    Map<String, List<Column>> all = columns(sql);
    all.values()
        .removeIf(columns -> columns.stream().noneMatch(column -> column.name().equals(WHOSE)));
    all.keySet().removeAll(NOT_EXPORTED);
    return new TableCatalogue(parentsFirst(all, parents(sql)));
  }

  /** Returns all tables except Flyway's history. */
  static TableCatalogue all(Sql sql) {
    Map<String, List<Column>> all = columns(sql);
    all.remove(FLYWAY_HISTORY);
    return new TableCatalogue(parentsFirst(all, parents(sql)));
  }

  private static Map<String, List<Column>> columns(Sql sql) {
    Map<String, List<Column>> all = new TreeMap<>();
    sql.query(
        "select table_name, column_name, data_type from information_schema.columns"
            + " where table_schema = database() order by table_name, ordinal_position",
        row ->
            all.computeIfAbsent(row.getString(1), table -> new ArrayList<>())
                .add(
                    new Column(
                        row.getString(2), row.getString(3).matches("(?i).*(blob|binary).*"))),
        List.of());
    return all;
  }

  private static Map<String, Set<String>> parents(Sql sql) {
    Map<String, Set<String>> parents = new TreeMap<>();
    sql.query(
        "select distinct table_name, referenced_table_name from"
            + " information_schema.key_column_usage where table_schema = database()"
            + " and referenced_table_name is not null",
        row ->
            parents
                .computeIfAbsent(row.getString(1), table -> new TreeSet<>())
                .add(row.getString(2)),
        List.of());
    return parents;
  }

  private static Map<String, List<Column>> parentsFirst(
      Map<String, List<Column>> all, Map<String, Set<String>> parents) {
    Map<String, List<Column>> ordered = new LinkedHashMap<>();
    while (ordered.size() < all.size()) {
      List<String> next =
          all.keySet().stream()
              .filter(table -> !ordered.containsKey(table))
              .filter(
                  table ->
                      parents.getOrDefault(table, Set.of()).stream()
                          .allMatch(
                              parent ->
                                  parent.equals(table)
                                      || ordered.containsKey(parent)
                                      || !all.containsKey(parent)))
              .toList();
      if (next.isEmpty()) {
        throw new IllegalStateException("Circular foreign keys between tables: " + all.keySet());
      }
      next.forEach(table -> ordered.put(table, all.get(table)));
    }
    return ordered;
  }
}
