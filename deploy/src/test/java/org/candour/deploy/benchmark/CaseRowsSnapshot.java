package org.candour.deploy.benchmark;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** All the rows of one case as the service wrote them, by table, parents first. */
record CaseRowsSnapshot(List<CopiedTableRows> tables) {
  /** The tables, each with its case id column. */
  private static final List<Map.Entry<String, String>> TABLES =
      List.of(
          Map.entry("subject", "id"),
          Map.entry("journal_entry", "subject"),
          Map.entry("personal_value", "subject"),
          Map.entry("review_case", "id"),
          Map.entry("case_party", "case_id"),
          Map.entry("due", "subject"),
          Map.entry("review_progress", "subject"),
          Map.entry("open_task", "subject"));

  /** The first projection table. It and those after it are derived from the journal. */
  private static final int DERIVED = 3;

  /** Cases in a batch, which the driver sends as one statement within the packet limit. */
  private static final int CHUNK = 100;

  static final int BLOCK = 1_000;

  static CaseRowsSnapshot of(Connection from, String partnership, String id) throws SQLException {
    List<CopiedTableRows> tables = new ArrayList<>();
    for (Map.Entry<String, String> table : TABLES) {
      tables.add(
          CopiedTableRows.of(from, table.getKey(), table.getValue() + " = ?", partnership, id));
    }
    return new CaseRowsSnapshot(tables);
  }

  static List<String> names() {
    return TABLES.stream().map(Map.Entry::getKey).toList();
  }

  int count(String name) {
    return tables.stream()
        .filter(table -> name.isEmpty() || table.table().equals(name))
        .mapToInt(table -> table.rows().size())
        .sum();
  }

  /** Writes the rows as another case, with one batch per table. */
  void write(Connection to, String partnership, String id, String reference) throws SQLException {
    for (int i = 0; i < tables.size(); i++) {
      tables.get(i).write(to, instead(i, partnership, id, reference, 0));
    }
  }

  /**
   * Writes many cases, copying these in rotation. Dates shift by an hour for each thousand cases.
   * The first thousand keep the dates that the service derived, so that the next entry changes
   * none.
   */
  static void seed(Connection to, List<CaseRowsSnapshot> from, String partnership, int many)
      throws SQLException {
    seed(to, from, partnership, 0, many);
  }

  /** Seeds further cases when some exist already. */
  static void seed(
      Connection to, List<CaseRowsSnapshot> from, String partnership, int existing, int many)
      throws SQLException {
    for (int first = existing; first < many; first += CHUNK) {
      for (int table = 0; table < TABLES.size(); table++) {
        try (PreparedStatement insert = from.get(0).tables.get(table).insert(to)) {
          for (int i = first; i < Math.min(many, first + CHUNK); i++) {
            from.get(i % from.size())
                .tables
                .get(table)
                .add(insert, instead(table, partnership, id(i), reference(i), i / BLOCK));
          }
          insert.executeBatch();
        }
      }
      to.commit();
    }
  }

  /**
   * Copies the first {@link #BLOCK} seeded cases again inside the database, with earlier dates.
   * Journals are omitted because no list reads them.
   */
  void multiply(Connection to, String partnership, int copy) throws SQLException {
    String begins = "02%04d".formatted(copy);
    // copied through the client, because MariaDB 11.4.5 refuses "insert ... select" on a table with
    // a trigger
    try (PreparedStatement insert = tables.get(0).insert(to)) {
      for (int i = 0; i < BLOCK; i++) {
        tables.get(0).add(insert, instead(0, partnership, begins + id(i).substring(6), "", 0));
      }
      insert.executeBatch();
    }
    for (int table = DERIVED; table < TABLES.size(); table++) {
      CopiedTableRows rows = tables.get(table);
      String key = TABLES.get(table).getValue();
      Map<String, String> instead =
          Map.of(
              key,
              "concat('%s', substring(%s, 7))".formatted(begins, key),
              "reference",
              "concat(reference, '-%d')".formatted(copy),
              "due_at",
              "due_at - interval %d hour".formatted(copy));
      String values =
          rows.columns().stream()
              .map(column -> instead.getOrDefault(column, column))
              .collect(Collectors.joining(", "));
      String text =
          "insert into %1$s (%2$s) select %3$s from %1$s where partnership = ? and %4$s between ? and ?"
              .formatted(rows.table(), String.join(", ", rows.columns()), values, key);
      try (PreparedStatement insert = to.prepareStatement(text)) {
        CopiedTableRows.fill(insert, List.of(partnership, id(0), id(BLOCK - 1)));
        insert.executeUpdate();
      }
    }
    to.commit();
  }

  static String id(int number) {
    return "01SEED%020d".formatted(number);
  }

  static String reference(int number) {
    return "SEED-" + number;
  }

  private static CopiedTableRows.ValueReplacer instead(
      int table, String partnership, String id, String reference, int earlier) {
    String key = TABLES.get(table).getValue();
    return (column, value) -> {
      if (column.equals(key)) {
        return id;
      }
      return switch (column) {
        case "partnership" -> partnership;
        case "reference" -> reference;
        case "due_at" -> value instanceof LocalDateTime due ? due.minusHours(earlier) : value;
        default -> value;
      };
    };
  }
}
