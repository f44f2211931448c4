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
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.persistence.jpa.SqlTimestamps;
import org.jspecify.annotations.Nullable;

/**
 * A thin JDBC helper on the transaction's connection. Used for case rows, which every request reads
 * or writes, and for what JPA cannot express.
 */
public record Sql(Connection connection) {
  /** The maximum rows per statement, because a statement takes at most 65,535 parameters. */
  private static final int MAX_BATCH_ROWS = 2_000;

  @FunctionalInterface
  public interface RowMapper<T> {
    T read(ResultSet row) throws SQLException;
  }

  public <T> List<T> query(
      String sql, RowMapper<T> reader, List<? extends @Nullable Object> values) {
    try (PreparedStatement statement = prepare(sql, values);
        ResultSet found = statement.executeQuery()) {
      List<T> rows = new ArrayList<>();
      while (found.next()) {
        rows.add(reader.read(found));
      }
      return rows;
    } catch (SQLException e) {
      throw new SqlFailureException(e);
    }
  }

  /** Returns the first row, if there is one. */
  public <T> Optional<T> queryFirst(
      String sql, RowMapper<T> reader, List<? extends @Nullable Object> values) {
    return query(sql, reader, values).stream().findFirst();
  }

  /** Returns the rows as a map. Their keys must differ. */
  public <K, V> Map<K, V> queryMap(
      String sql, RowMapper<Map.Entry<K, V>> reader, List<? extends @Nullable Object> values) {
    return query(sql, reader, values).stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /**
   * Counts rows, stopping at a maximum. Counting a limited subquery instead would copy the rows to
   * a temporary table.
   *
   * @param from the FROM and WHERE clauses
   */
  long countUpTo(String from, List<Object> values, long maximum) {
    return query(
            "select 1" + from + " limit ?",
            row -> true,
            Stream.concat(values.stream(), Stream.of(maximum)).toList())
        .size();
  }

  /** Returns the number of rows matched, including those left unchanged. */
  public int update(String sql, @Nullable Object... values) {
    try (PreparedStatement statement = prepare(sql, Arrays.asList(values))) {
      return statement.executeUpdate();
    } catch (SQLException e) {
      throw new SqlFailureException(e);
    }
  }

  /**
   * Inserts several rows with one statement per batch.
   *
   * @param into the table and its column list
   * @param after a trailing clause, such as ON DUPLICATE KEY UPDATE
   */
  void insert(String into, List<? extends List<? extends @Nullable Object>> rows, String after) {
    if (rows.isEmpty()) {
      return;
    }
    if (rows.size() > MAX_BATCH_ROWS) {
      batches(rows).forEach(batch -> insert(into, batch, after));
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

  /** Splits a list into batches that each fit one statement. */
  static <T> List<List<T>> batches(List<T> all) {
    List<List<T>> parts = new ArrayList<>();
    for (int from = 0; from < all.size(); from += MAX_BATCH_ROWS) {
      parts.add(all.subList(from, Math.min(all.size(), from + MAX_BATCH_ROWS)));
    }
    return parts;
  }

  /** Returns a comma-separated placeholder for each value. */
  static String placeholders(Collection<?> values) {
    return String.join(", ", Collections.nCopies(values.size(), "?"));
  }

  /**
   * Runs an update and returns the value it passed to {@code last_insert_id}, which arrives with
   * the response.
   */
  long lastInsertId(String sql, @Nullable Object... values) {
    try (PreparedStatement statement =
        connection.prepareStatement(sql, Statement.RETURN_GENERATED_KEYS)) {
      bind(statement, Arrays.asList(values));
      statement.executeUpdate();
      try (ResultSet keys = statement.getGeneratedKeys()) {
        keys.next();
        return keys.getLong(1);
      }
    } catch (SQLException e) {
      throw new SqlFailureException(e);
    }
  }

  /** Inserts a row, or returns false on a duplicate key. The transaction continues either way. */
  public boolean insertNew(String sql, @Nullable Object... values) {
    try {
      update(sql, values);
      return true;
    } catch (SqlFailureException e) {
      if (e.isDuplicateKey()) {
        return false;
      }
      throw e;
    }
  }

  /** Inserts those of the rows whose keys are new, with one statement if they all are. */
  public void insertNewRows(String into, List<? extends List<? extends @Nullable Object>> rows) {
    try {
      insert(into, rows, "");
    } catch (SqlFailureException e) {
      if (!e.isDuplicateKey()) {
        throw e;
      }
      if (rows.size() > 1) {
        rows.forEach(row -> insertNewRows(into, List.of(row)));
      }
    }
  }

  private PreparedStatement prepare(String sql, List<? extends @Nullable Object> values)
      throws SQLException {
    PreparedStatement statement = connection.prepareStatement(sql);
    bind(statement, values);
    return statement;
  }

  private static void bind(PreparedStatement statement, List<? extends @Nullable Object> values)
      throws SQLException {
    for (int i = 0; i < values.size(); i++) {
      statement.setObject(i + 1, SqlTimestamps.forBinding(values.get(i)));
    }
  }
}
