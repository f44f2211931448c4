package org.candour.persistence.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import org.candour.persistence.backup.TableCatalogue.Column;
import org.candour.proof.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a row as one line of JSON. Timestamps use the database's format, in UTC. Binary values
 * are {@code {"text": ...}} if they are text and {@code {"hex": ...}} otherwise.
 */
final class RowJsonCodec {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String TEXT = "text";
  private static final String HEX = "hex";

  /**
   * Values up to this length are always hex, because a hash or salt may happen to be valid text.
   */
  private static final int MAX_HASH_BYTES = 64;

  private RowJsonCodec() {}

  static ObjectNode encode(ResultSet row, List<Column> columns) throws SQLException {
    ObjectNode line = JSON.createObjectNode();
    for (int i = 0; i < columns.size(); i++) {
      Column column = columns.get(i);
      if (column.binary()) {
        byte[] bytes = row.getBytes(i + 1);
        if (bytes != null) {
          line.set(column.name(), bytes(bytes));
        }
      } else if (row.getString(i + 1) != null) {
        line.put(column.name(), row.getString(i + 1));
      }
    }
    return line;
  }

  static JsonNode bytes(byte[] bytes) {
    ByteString byteString = ByteString.of(bytes);
    boolean text =
        bytes.length > MAX_HASH_BYTES && ByteString.utf8(byteString.utf8()).equals(byteString);
    return JSON.createObjectNode()
        .put(text ? TEXT : HEX, text ? byteString.utf8() : HexFormat.of().formatHex(bytes));
  }

  /** Parses one line. */
  static JsonNode read(String line) throws ImportException {
    try {
      JsonNode read = JSON.readTree(line);
      if (read.isObject()) {
        return read;
      }
    } catch (JsonProcessingException e) {
      throw new ImportException("A line in the archive is not valid JSON.", e);
    }
    throw new ImportException("A line in the archive is not a table row.");
  }

  /** Decodes a column's value for insertion. */
  static @Nullable Object value(JsonNode row, Column column) {
    JsonNode value = row.path(column.name());
    if (value.has(TEXT)) {
      return ByteString.utf8(value.path(TEXT).asText()).array();
    }
    if (value.has(HEX)) {
      return HexFormat.of().parseHex(value.path(HEX).asText());
    }
    return value.isMissingNode() || value.isNull() ? null : value.asText();
  }
}
