package org.candour.persistence.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.candour.persistence.row.ColumnTimes;
import org.jspecify.annotations.Nullable;

/**
 * SQL on the connection of the transaction: for the rows of a case, which each request reads or
 * writes, and for what JPA has no words for.
 */
public record Sql(Connection connection) {
  /** So many rows at most: a statement takes no more than 65,535 values. */
  private static final int TOGETHER = 2_000;

  @FunctionalInterface
  public interface Reader<T> {
    T read(ResultSet row) throws SQLException;
  }

  public <T> List<T> query(String sql, Reader<T> reader, List<? extends @Nullable Object> values) {
    try (PreparedStatement statement = prepare(sql, values);
        ResultSet found = statement.executeQuery()) {
      List<T> rows = new ArrayList<>();
      while (found.next()) {
        rows.add(reader.read(found));
      }
      return rows;
    } catch (SQLException e) {
      throw new SqlFailure(e);
    }
  }

  /** How many rows matched; a matching row that already was as asked counts. */
  public int update(String sql, @Nullable Object... values) {
    try (PreparedStatement statement = prepare(sql, Arrays.asList(values))) {
      return statement.executeUpdate();
    } catch (SQLException e) {
      throw new SqlFailure(e);
    }
  }

  /**
   * Rows of one table by one statement.
   *
   * @param into the table with its columns
   * @param after what follows the rows, such as what becomes of one that is there already
   */
  void insert(String into, List<? extends List<? extends @Nullable Object>> rows, String after) {
    if (rows.isEmpty()) {
      return;
    }
    if (rows.size() > TOGETHER) {
      parts(rows).forEach(some -> insert(into, some, after));
      return;
    }
    List<@Nullable Object> all = new ArrayList<>();
    rows.forEach(all::addAll);
    String row = "(" + placeholders(rows.get(0)) + ")";
    update(
        "insert into "
            + into
            + " values "
            + String.join(", ", Collections.nCopies(rows.size(), row))
            + after,
        all.toArray());
  }

  /** In parts of which each fits one statement. */
  static <T> List<List<T>> parts(List<T> all) {
    List<List<T>> parts = new ArrayList<>();
    for (int from = 0; from < all.size(); from += TOGETHER) {
      parts.add(all.subList(from, Math.min(all.size(), from + TOGETHER)));
    }
    return parts;
  }

  /** A question mark for each of these. */
  static String placeholders(Collection<?> values) {
    return String.join(", ", Collections.nCopies(values.size(), "?"));
  }

  /** What the statement gave to {@code last_insert_id}: its answer brings it along. */
  long lastInsertId(String sql, @Nullable Object... values) {
    try (PreparedStatement statement =
        connection.prepareStatement(sql, Statement.RETURN_GENERATED_KEYS)) {
      fill(statement, Arrays.asList(values));
      statement.executeUpdate();
      try (ResultSet keys = statement.getGeneratedKeys()) {
        keys.next();
        return keys.getLong(1);
      }
    } catch (SQLException e) {
      throw new SqlFailure(e);
    }
  }

  /** False when a row with the same key is there already; the transaction goes on. */
  public boolean insertNew(String sql, @Nullable Object... values) {
    try {
      update(sql, values);
      return true;
    } catch (SqlFailure e) {
      if (e.duplicateKey()) {
        return false;
      }
      throw e;
    }
  }

  private PreparedStatement prepare(String sql, List<? extends @Nullable Object> values)
      throws SQLException {
    PreparedStatement statement = connection.prepareStatement(sql);
    fill(statement, values);
    return statement;
  }

  private static void fill(PreparedStatement statement, List<? extends @Nullable Object> values)
      throws SQLException {
    for (int i = 0; i < values.size(); i++) {
      statement.setObject(i + 1, ColumnTimes.sent(values.get(i)));
    }
  }
}
