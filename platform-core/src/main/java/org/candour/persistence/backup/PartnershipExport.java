package org.candour.persistence.backup;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.candour.application.cases.files.FileKeys;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.backup.TableCatalogue.Column;
import org.candour.persistence.jpa.FailoverDataSource;
import org.candour.persistence.sql.Sql;
import org.candour.proof.SigningKey;

/**
 * Exports a whole partnership to a file, row by row, from a consistent snapshot. It runs without
 * the service and needs only the service's grants.
 */
public final class PartnershipExport {
  private final Connection connection;
  private final String partnership;
  private final Optional<Path> filesKey;
  private final Optional<Path> headsKey;
  private final Map<String, String> manifest = new LinkedHashMap<>();

  private PartnershipExport(
      Connection connection, String partnership, Optional<Path> filesKey, Optional<Path> headsKey) {
    this.connection = connection;
    this.partnership = partnership;
    this.filesKey = filesKey;
    this.headsKey = headsKey;
  }

  /**
   * Writes the export to a new file and prints a summary.
   *
   * @param filesKey the key named by {@code candour.files.key}, which decrypts attachments
   * @param headsKey the key named by {@code candour.heads.key}, which signs the export
   * @return 0 on success, 2 on failure
   */
  public static String run(
      String url,
      String user,
      String password,
      String partnership,
      String file,
      String filesKey,
      String headsKey) {
    return Integer.toString(
        run(
            url,
            user,
            password,
            partnership,
            Path.of(file),
            existingPath(filesKey),
            existingPath(headsKey),
            System.out));
  }

  private static Optional<Path> existingPath(String key) {
    return Optional.of(key).filter(path -> !path.isEmpty()).map(Path::of).filter(Files::exists);
  }

  private static int run(
      String url,
      String user,
      String password,
      String partnership,
      Path file,
      Optional<Path> filesKey,
      Optional<Path> headsKey,
      PrintStream to) {
    try (Connection connection = FailoverDataSource.connect(url, user, password)) {
      connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      connection.setAutoCommit(false);
      connection.setReadOnly(true);
      PartnershipExport export = new PartnershipExport(connection, partnership, filesKey, headsKey);
      List<String> name =
          new Sql(connection)
              .query(
                  "select name from partnership where partnership = ?",
                  row -> row.getString(1),
                  List.of(partnership));
      if (name.isEmpty()) {
        to.println("There is no partnership “" + partnership + "” in this database.");
        return 2;
      }
      long rows = export.write(file, name.get(0));
      to.println(name.get(0) + " was exported to " + file + ": " + rows + " rows.");
      to.println(
          "The file contains personal data. Protect it as you protect the cases themselves.");
      return 0;
    } catch (SQLException | IOException | IllegalArgumentException e) {
      to.println("The partnership was not exported: " + e);
      return 2;
    }
  }

  private long write(Path file, String name) throws IOException, SQLException {
    Sql sql = new Sql(connection);
    long rows = 0;
    try (ZipOutputStream zip =
        new ZipOutputStream(createPrivateFile(file), StandardCharsets.UTF_8)) {
      ObjectNode about = new ObjectMapper().createObjectNode();
      about.put("format", PartnershipArchiveFormat.FORMAT);
      about.put("partnership", partnership);
      about.put("name", name);
      about.put("made", Instant.now().toString());
      about.put("schema", schemaVersion(sql));
      if (filesKey.isPresent()) {
        byte[] key = FileKeys.read(filesKey.get()).of(new PartnershipId(partnership)).getEncoded();
        about.put(PartnershipArchiveFormat.FILES_KEY, HexFormat.of().formatHex(key));
      }
      text(zip, PartnershipArchiveFormat.READ_ME, PartnershipArchiveFormat.READ_ME_TEXT);
      for (Map.Entry<String, List<Column>> table : TableCatalogue.of(sql).columns().entrySet()) {
        rows += rows(zip, table.getKey(), table.getValue());
      }
      if (headsKey.isPresent()) {
        ArchiveSignature.sign(about, manifest, SigningKey.ofPem(Files.readString(headsKey.get())));
      }
      text(zip, PartnershipArchiveFormat.ABOUT, about + "\n");
      StringBuilder lines = new StringBuilder();
      manifest.forEach((fileName, hash) -> lines.append(hash + "  " + fileName + "\n"));
      zip.putNextEntry(new ZipEntry(PartnershipArchiveFormat.MANIFEST));
      zip.write(lines.toString().getBytes(StandardCharsets.UTF_8));
      zip.closeEntry();
    }
    return rows;
  }

  /** Creates the file, readable only by its owner. Never overwrites. */
  private static OutputStream createPrivateFile(Path file) throws IOException {
    Set<StandardOpenOption> createNew =
        EnumSet.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    return java.nio.channels.Channels.newOutputStream(
        Files.newByteChannel(
            file,
            createNew,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))));
  }

  /** Returns the schema version, which lets another installation tell whether it is too old. */
  static int schemaVersion(Sql sql) {
    return sql.query(
            "select max(cast(version as unsigned)) from flyway_schema_history where success = 1",
            row -> row.getInt(1),
            List.of())
        .get(0);
  }

  private void text(ZipOutputStream zip, String name, String text) throws IOException {
    try (OutputStream out = entry(zip, name)) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    }
  }

  private long rows(ZipOutputStream zip, String table, List<Column> columns)
      throws IOException, SQLException {
    try (OutputStream out = entry(zip, PartnershipArchiveFormat.rows(table))) {
      return new TableRowStreamer(connection, table, columns).write(out, Optional.of(partnership));
    }
  }

  /** Opens a zip entry. Its hash is added to the manifest when it is closed. */
  private OutputStream entry(ZipOutputStream zip, String name) throws IOException {
    MessageDigest sha256 = sha256();
    zip.putNextEntry(new ZipEntry(name));
    return new FilterOutputStream(new DigestOutputStream(zip, sha256)) {
      @Override
      public void write(byte[] bytes, int from, int length) throws IOException {
        out.write(bytes, from, length);
      }

      @Override
      public void close() throws IOException {
        zip.closeEntry();
        manifest.put(name, HexFormat.of().formatHex(sha256.digest()));
      }
    };
  }

  static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this JVM", e);
    }
  }
}
