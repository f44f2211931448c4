package org.candour.document.read.table;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.io.input.BoundedInputStream;

/**
 * Packs the tables of a file, without its macros and pictures, so that a form can carry them from
 * one page to the next. They come back as untrusted input, within the same limits as a file.
 */
public final class TableCodec {
  private static final int MAX_BYTES = 56 << 20;
  private static final int MAX_TEXT_BYTES = 3 << 20;
  private static final int MAX_NOTES = 40;
  private static final int MAX_REMARK_LISTS = 10_000;

  private TableCodec() {}

  public static byte[] encode(TableFile file) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(new GZIPOutputStream(bytes)))) {
      write(out, String.join("\n", file.notes()));
      out.writeByte(file.sheets().size());
      for (Sheet sheet : file.sheets()) {
        write(out, sheet);
      }
      writeRemarks(out, file);
    } catch (IOException inMemory) {
      throw new UncheckedIOException(inMemory);
    }
    return bytes.toByteArray();
  }

  private static void write(DataOutputStream out, Sheet sheet) throws IOException {
    out.writeInt(sheet.rows().size());
    for (Row row : sheet.rows()) {
      out.writeByte(row.cells().size());
      for (Cell cell : row.cells()) {
        write(out, cell.text());
        write(out, cell.isoDate());
        write(out, cell.fill());
        out.writeBoolean(cell.struck());
        out.writeBoolean(cell.merged());
      }
      out.writeInt(row.number());
      out.writeBoolean(row.hidden());
      write(out, String.join("\n", row.notes()));
    }
    out.writeByte(sheet.hiddenColumns().size());
    for (int column : sheet.hiddenColumns()) {
      out.writeByte(column);
    }
    write(out, String.join("\n", sheet.notes()));
    out.writeBoolean(sheet.truncated());
    write(out, sheet.name());
    out.writeBoolean(sheet.hidden());
  }

  private static void write(DataOutputStream out, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  /** Decodes tables that were read with the default limits. */
  public static TableFile decode(byte[] encoded) throws IOException {
    TableCollector tables = new TableCollector(TableLimits.DEFAULT);
    try (DataInputStream in =
        new DataInputStream(
            new BufferedInputStream(
                BoundedInputStream.builder()
                    .setInputStream(new GZIPInputStream(new ByteArrayInputStream(encoded)))
                    .setMaxCount(MAX_BYTES)
                    .get()))) {
      notes(in).forEach(tables::noteOnFile);
      for (int sheets = in.readUnsignedByte(); sheets > 0; sheets--) {
        readSheet(in, tables);
      }
      return in.read() < 0 ? tables.result() : withRemarks(in, tables.result());
    }
  }

  /** Remarks follow all the sheets, where a release that knows none of them stops reading. */
  private static void writeRemarks(DataOutputStream out, TableFile file) throws IOException {
    out.writeBoolean(true);
    Map<List<String>, Integer> lists = new HashMap<>();
    for (Row row : file.sheets().stream().flatMap(sheet -> sheet.rows().stream()).toList()) {
      out.writeByte(row.cells().size());
      for (Cell cell : row.cells()) {
        out.writeShort(lists.getOrDefault(cell.remarks(), lists.size()));
        if (lists.putIfAbsent(cell.remarks(), lists.size()) == null) {
          write(out, String.join("\n", cell.remarks()));
        }
        out.writeBoolean(cell.concealed());
      }
    }
  }

  private static TableFile withRemarks(DataInputStream in, TableFile file) throws IOException {
    TableCollector tables = new TableCollector(TableLimits.DEFAULT);
    List<List<String>> lists = new ArrayList<>();
    for (Sheet sheet : file.sheets()) {
      for (Row row : sheet.rows()) {
        int cells = in.readUnsignedByte();
        for (int column = 0; column < cells; column++) {
          tables.cell(column, withRemarks(in, row.cell(column), lists));
        }
        tables.endRows(row.number(), 1, row.hidden(), row.notes());
      }
      sheet.hiddenColumns().forEach(column -> tables.hideColumns(column, column));
      sheet.notes().forEach(tables::noteOnSheet);
      if (sheet.truncated()) {
        tables.truncate();
      }
      tables.endSheet(sheet.name(), sheet.hidden());
    }
    return new TableFile(tables.result().sheets(), file.unreadSheets(), file.notes());
  }

  private static Cell withRemarks(DataInputStream in, Cell cell, List<List<String>> lists)
      throws IOException {
    int index = in.readUnsignedShort();
    if (index > Math.min(lists.size(), MAX_REMARK_LISTS)) {
      throw new IOException("A remark has an impossible number");
    }
    if (index == lists.size()) {
      lists.add(List.copyOf(notes(in)));
    }
    return new Cell(
        cell.text(),
        cell.isoDate(),
        cell.fill(),
        cell.struck(),
        cell.merged(),
        in.readBoolean(),
        lists.get(index));
  }

  private static void readSheet(DataInputStream in, TableCollector tables) throws IOException {
    for (int rows = in.readInt(); rows > 0; rows--) {
      int cells = in.readUnsignedByte();
      for (int column = 0; column < cells; column++) {
        tables.cell(
            column, new Cell(text(in), text(in), text(in), in.readBoolean(), in.readBoolean()));
      }
      tables.endRows(in.readInt(), 1, in.readBoolean(), notes(in));
    }
    for (int hidden = in.readUnsignedByte(); hidden > 0; hidden--) {
      int column = in.readUnsignedByte();
      tables.hideColumns(column, column);
    }
    notes(in).forEach(tables::noteOnSheet);
    if (in.readBoolean()) {
      tables.truncate();
    }
    tables.endSheet(text(in), in.readBoolean());
  }

  private static List<String> notes(DataInputStream in) throws IOException {
    return text(in).lines().limit(MAX_NOTES).toList();
  }

  private static String text(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > MAX_TEXT_BYTES) {
      throw new IOException("A text has an impossible length");
    }
    return length == 0 ? "" : new String(in.readNBytes(length), StandardCharsets.UTF_8);
  }
}
