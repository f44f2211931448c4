package org.candour.persistence.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.persistence.backup.TableCatalogue.Column;
import org.candour.persistence.sql.Sql;

/** Streams a table's rows to and from JSON lines, so no table has to fit in memory. */
record TableRowStreamer(Connection connection, String table, List<Column> columns) {
  /** The batch limits, in rows and in characters. */
  private static final int MAX_BATCH_ROWS = 200;

  private static final int MAX_BATCH_CHARACTERS = 1 << 20;

  /** Writes all rows, or one partnership's, and returns the count. */
  long write(OutputStream out, Optional<String> partnership) throws IOException, SQLException {
    return write(out, partnership, Optional::of);
  }

  /** Writes the rows, each after a change, which may leave it out. */
  long write(
      OutputStream out,
      Optional<String> partnership,
      Function<ObjectNode, Optional<ObjectNode>> change)
      throws IOException, SQLException {
    String select =
        "select "
            + names()
            + " from `"
            + table
            + "`"
            + (partnership.isPresent() ? " where " + TableCatalogue.WHOSE + " = ?" : "");
    long rows = 0;
    try (PreparedStatement all =
        connection.prepareStatement(
            select, ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_READ_ONLY)) {
      all.setFetchSize(Integer.MIN_VALUE); // tells the MySQL driver to stream rows
      if (partnership.isPresent()) {
        all.setString(1, partnership.get());
      }
      try (ResultSet row = all.executeQuery()) {
        while (row.next()) {
          Optional<ObjectNode> line = change.apply(RowJsonCodec.encode(row, columns));
          if (line.isPresent()) {
            out.write((line.get() + "\n").getBytes(StandardCharsets.UTF_8));
            rows++;
          }
        }
      }
    }
    return rows;
  }

  private String names() {
    return columns.stream().map(c -> "`" + c.name() + "`").collect(Collectors.joining(", "));
  }

  /** Opens a batch inserter for the table. */
  BatchInserter inserter() throws SQLException {
    String places = Sql.placeholders(columns);
    return new BatchInserter(
        connection.prepareStatement(
            "insert into `" + table + "` (" + names() + ") values (" + places + ")"),
        columns);
  }

  /** Inserts rows in batches. Call {@link #flush} to flush the last one. */
  static final class BatchInserter implements AutoCloseable {
    private final PreparedStatement insert;
    private final List<Column> columns;
    private int rows;
    private long characters;

    private BatchInserter(PreparedStatement insert, List<Column> columns) {
      this.insert = insert;
      this.columns = columns;
    }

    void add(JsonNode row, int length) throws SQLException {
      for (int i = 0; i < columns.size(); i++) {
        insert.setObject(i + 1, RowJsonCodec.value(row, columns.get(i)));
      }
      insert.addBatch();
      rows++;
      characters += length;
      if (rows >= MAX_BATCH_ROWS || characters >= MAX_BATCH_CHARACTERS) {
        flush();
      }
    }

    void flush() throws SQLException {
      insert.executeBatch();
      rows = 0;
      characters = 0;
    }

    @Override
    public void close() throws SQLException {
      insert.close();
    }
  }
}
