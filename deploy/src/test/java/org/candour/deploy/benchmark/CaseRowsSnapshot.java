package org.candour.deploy.benchmark;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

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

  /**
   * Writes many cases, copying these in rotation. Dates shift by an hour for each thousand cases.
   * The first thousand keep the dates that the service derived, so that the next entry changes
   * none.
   */
  static void seed(Connection to, List<CaseRowsSnapshot> from, String partnership, int many)
      throws SQLException {
    for (int first = 0; first < many; first += CHUNK) {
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
