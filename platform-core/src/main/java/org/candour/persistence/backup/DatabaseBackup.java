package org.candour.persistence.backup;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.AuditTrailCheckCommand;
import org.candour.persistence.backup.TableCatalogue.Column;
import org.candour.persistence.jpa.FailoverDataSource;
import org.candour.persistence.sql.Sql;
import org.candour.proof.TreeHeadDirectory;
import org.candour.proof.VerificationReport;

/**
 * Backs up the whole database to a directory from a consistent snapshot, while the service is
 * running. The data is verified as by the {@code verify} command, and the written files are read
 * back.
 */
public final class DatabaseBackup {
  private static final String EXIT_OK = "0";
  private static final String EXIT_NOT_INTACT = "1";
  private static final String EXIT_FAILED = "2";

  private final Connection connection;
  private final BackupFolder folder;
  private final PrintStream to;

  private DatabaseBackup(Connection connection, BackupFolder folder, PrintStream to) {
    this.connection = connection;
    this.folder = folder;
    this.to = to;
  }

  /**
   * Writes the backup to a new directory and prints a summary.
   *
   * @param heads the directory with the external copy of the signed tree heads
   * @param keys the directory for copies of the keys, or {@value ServiceKeyFiles#NONE}
   * @param headsKey the path of the key that signs the heads
   * @param filesKey the path of the key for attachments
   * @return 0 on success, 1 if the backup was written but the audit trail is not intact, 2 on
   *     failure
   */
  public static String run(
      String url,
      String user,
      String password,
      String folder,
      String heads,
      String keys,
      String headsKey,
      String filesKey) {
    PrintStream to = System.out;
    ServiceKeyFiles own = new ServiceKeyFiles(Path.of(headsKey), Path.of(filesKey));
    Optional<BackupFolder> begun = Optional.empty();
    try (Connection connection = FailoverDataSource.connect(url, user, password);
        Connection other = FailoverDataSource.connect(url, user, password)) {
      ServiceKeyFiles.rejectExisting(keys);
      begun = Optional.of(BackupFolder.create(Path.of(folder)));
      DatabaseBackup backup = new DatabaseBackup(connection, begun.get(), to);
      boolean intact = backup.write(Path.of(heads), own, other);
      if (!keys.equals(ServiceKeyFiles.NONE)) {
        to.println(
            own.copyTo(Path.of(keys).toAbsolutePath().normalize())
                ? "The keys are in " + keys + ". Store the two directories in separate places."
                : "The keys are not on this host, so they were not copied.");
      }
      begun.get().finish();
      return intact ? EXIT_OK : EXIT_NOT_INTACT;
    } catch (ImportException | SQLException | IOException | RuntimeException e) {
      begun.ifPresent(BackupFolder::remove);
      to.println("No backup was made. " + e.getMessage());
      return EXIT_FAILED;
    }
  }

  private boolean write(Path heads, ServiceKeyFiles keys, Connection other)
      throws IOException, SQLException, ImportException {
    copyHeads(heads); // first, so that the snapshot contains every copied head
    Sql sql = new Sql(connection);
    Map<String, List<Column>> tables = TableCatalogue.all(sql).columns();
    connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
    connection.setAutoCommit(false);
    Instant made = Instant.now().truncatedTo(ChronoUnit.MICROS);
    BinlogPosition log = BinlogPosition.begin(connection, other, tables.keySet());
    Map<String, Long> rows = new TreeMap<>();
    for (Map.Entry<String, List<Column>> table : tables.entrySet()) {
      try (OutputStream out = folder.gzipFile(BackupFolder.rows(table.getKey()))) {
        rows.put(
            table.getKey(),
            new TableRowStreamer(connection, table.getKey(), table.getValue())
                .write(out, Optional.empty()));
      }
    }
    List<VerificationReport> faulty = check(sql);
    Map<String, Object> about = new LinkedHashMap<>();
    about.put("format", BackupFolder.FORMAT);
    about.put("made", made.toString());
    about.put("schema", PartnershipExport.schemaVersion(sql));
    about.put("holds", faulty.isEmpty());
    about.put("log", log.place());
    about.put("keys", keys.fingerprints());
    about.put("rows", rows);
    folder.text(BackupFolder.READ_ME, BackupFolder.READ_ME_TEXT);
    ObjectNode sealed = new ObjectMapper().valueToTree(about);
    keys.signingKey().ifPresent(key -> ArchiveSignature.sign(sealed, folder.written(), key));
    folder.text(BackupFolder.ABOUT, sealed + "\n");
    folder.check();
    long all = rows.values().stream().mapToLong(Long::longValue).sum();
    to.println(
        "The backup is in "
            + folder.path()
            + ": "
            + String.format(Locale.UK, "%,d", all)
            + " rows, verified by reading them back.");
    if (faulty.isEmpty()) {
      to.println("Its audit trail was verified and is intact.");
    } else {
      to.println("Its audit trail is NOT intact. Keep earlier backups.");
      faulty.forEach(verificationReport -> verificationReport.lines().forEach(to::println));
    }
    return faulty.isEmpty();
  }

  private void copyHeads(Path heads) throws IOException {
    if (!Files.isDirectory(heads)) {
      return;
    }
    List<Path> files = new ArrayList<>();
    try (Stream<Path> all = Files.list(heads)) {
      all.filter(f -> f.toString().matches(".*(\\.(heads|keys|erased)|/restored.txt)"))
          .sorted()
          .forEach(files::add);
    }
    for (Path file : files) {
      try (OutputStream out = folder.file(BackupFolder.HEADS + "/" + heads.relativize(file))) {
        Files.copy(file, out);
      }
    }
  }

  /**
   * Verifies the audit trails in the same transaction, so the check covers exactly what was
   * written.
   */
  private List<VerificationReport> check(Sql sql) {
    TreeHeadDirectory heads = new TreeHeadDirectory(folder.path().resolve(BackupFolder.HEADS));
    return sql
        .query("select partnership from partnership", row -> row.getString(1), List.of())
        .stream()
        .map(
            partnership -> AuditTrailCheckCommand.check(sql, new PartnershipId(partnership), heads))
        .filter(checked -> !checked.isIntact())
        .toList();
  }
}
