package org.candour.persistence.backup;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.admin.RestoreRepository.Restore;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;
import org.candour.persistence.AuditTrailCheckCommand;
import org.candour.persistence.Schema;
import org.candour.persistence.backup.TableCatalogue.Column;
import org.candour.persistence.jpa.FailoverDataSource;
import org.candour.persistence.sql.Sql;
import org.candour.persistence.sql.SqlRestoreRepository;
import org.candour.proof.TreeHeadDirectory;
import org.candour.proof.VerificationReport;

/**
 * Restores a backup into an empty database at the backup's schema version, then migrates it. The
 * database is marked as incomplete, and the service will not start on it, until everything is
 * loaded and verified.
 */
public final class DatabaseRestore {
  private static final String EXIT_OK = "0";
  private static final String EXIT_NOT_INTACT = "1";
  private static final String EXIT_FAILED = "2";

  /** The option that skips migration, for rolling back to the release that made the backup. */
  public static final String AS_IT_WAS = "as-it-was";

  /** The first schema version that can record a restore. */
  private static final int RESTORE_TRACKING_SCHEMA = 35;

  private final Connection connection;
  private final Sql sql;
  private final BackupFolder backup;
  private final JsonNode about;

  private DatabaseRestore(Connection connection, BackupFolder backup, JsonNode about) {
    this.connection = connection;
    this.sql = new Sql(connection);
    this.backup = backup;
    this.about = about;
  }

  /**
   * Restores the backup and prints the result. The parameters are those of {@link
   * DatabaseBackup#run}.
   *
   * @return 0 on success, 1 if it was restored but the audit trail was already not intact when
   *     backed up, 2 on failure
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
    return run(url, user, password, folder, heads, keys, headsKey, filesKey, "");
  }

  /**
   * Restores the backup, optionally without migrating.
   *
   * @param how {@value #AS_IT_WAS}, or an empty string to migrate the schema
   */
  public static String run(
      String url,
      String user,
      String password,
      String folder,
      String heads,
      String keys,
      String headsKey,
      String filesKey,
      String how) {
    PrintStream to = System.out;
    try (Connection connection = FailoverDataSource.connect(url, user, password)) {
      BackupFolder backup = BackupFolder.open(Path.of(folder));
      JsonNode about = backup.metadata();
      if (about.path("format").asInt() != BackupFolder.FORMAT
          || about.path("schema").asInt() > Schema.newest(url, user, password)) {
        throw new ImportException(
            "This backup was made by a newer release than this one. Restore it with that release.");
      }
      ServiceKeyFiles own = new ServiceKeyFiles(Path.of(headsKey), Path.of(filesKey));
      Optional<Path> copies =
          Optional.of(keys).filter(k -> !k.equals(ServiceKeyFiles.NONE)).map(Path::of);
      own.check(copies, about.path("keys"));
      ArchiveSignature.State seal = backup.verifySignature(own.trusted(copies));
      if (seal == ArchiveSignature.State.BROKEN) {
        throw new ImportException(
            "This backup was changed: its signature is invalid. Use another backup.");
      }
      DatabaseRestore restore = new DatabaseRestore(connection, backup, about);
      List<String> newer = restore.checkExternalHeads(Path.of(heads));
      restore.clearDatabase();
      boolean keepSchema = how.equals(AS_IT_WAS);
      boolean intact = restore.load(url, user, password, Path.of(heads), keepSchema);
      if (copies.isPresent()) {
        own.installFrom(copies.get());
      }
      restore.printSummary(to, intact, newer, heads, keepSchema);
      if (seal == ArchiveSignature.State.UNKNOWN) {
        to.println(
            "The backup is unsigned, or its signing key is not available, so changes"
                + " to names and lists in it cannot be detected.");
      }
      return intact ? EXIT_OK : EXIT_NOT_INTACT;
    } catch (ImportException e) {
      to.println("Nothing was restored. " + e.getMessage());
    } catch (SQLException | IOException | RuntimeException e) {
      to.println("Nothing was restored. " + e.getMessage());
      to.println("Fix the problem, then run the same command again.");
    }
    return EXIT_FAILED;
  }

  /**
   * Checks that the existing external heads match or extend those in the backup.
   *
   * @return the partnerships that have heads in the directory
   */
  private List<String> checkExternalHeads(Path heads) throws IOException, ImportException {
    List<String> known = new ArrayList<>();
    for (Path copy : headFiles()) {
      Path path = heads.resolve(name(copy));
      if (copy.toString().endsWith(".heads") && Files.exists(path)) {
        long differs = Files.mismatch(copy, path);
        if (differs >= 0 && differs < Math.min(Files.size(copy), Files.size(path))) {
          throw new ImportException(
              "The signed tree heads in "
                  + path
                  + " do not match this backup's history. Move that directory elsewhere, and keep it.");
        }
        known.add(name(copy).replace(".heads", ""));
      }
    }
    return known;
  }

  private String name(Path copy) {
    return backup.path().resolve(BackupFolder.HEADS).relativize(copy).toString();
  }

  private List<Path> headFiles() throws IOException {
    Path heads = backup.path().resolve(BackupFolder.HEADS);
    if (!Files.isDirectory(heads)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(heads)) {
      return files.sorted().toList();
    }
  }

  /**
   * Drops all tables, provided that the database has no partnerships or holds only an interrupted
   * restore.
   */
  private void clearDatabase() throws ImportException, SQLException {
    List<String> tables =
        sql.query(
            "select table_name from information_schema.tables where table_schema = database()",
            row -> row.getString(1),
            List.of());
    if (tables.isEmpty()) {
      return;
    }
    if (!tables.contains("flyway_schema_history")) {
      throw new ImportException(
          "This database contains tables that are not Candour's. Specify an empty database.");
    }
    boolean cutOff =
        tables.contains("restored") && new SqlRestoreRepository(sql).hasInterruptedRestore();
    List<String> partnershipNames =
        tables.contains("partnership")
            ? sql.query("select distinct name from partnership", row -> row.getString(1), List.of())
            : List.of();
    if (!cutOff && !partnershipNames.isEmpty()) {
      throw new ImportException(
          "The database already contains partnerships: "
              + String.join(", ", partnershipNames)
              + ". A restore never overwrites data. Specify an empty data directory or database.");
    }
    drop(tables);
  }

  private void drop(List<String> tables) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("set foreign_key_checks = 0");
      for (String table : tables) {
        statement.execute("drop table `" + table + "`");
      }
      statement.execute("set foreign_key_checks = 1");
    }
  }

  private boolean schemaTracksRestores() {
    return about.path("schema").asInt() >= RESTORE_TRACKING_SCHEMA;
  }

  private boolean load(String url, String user, String password, Path heads, boolean keepSchema)
      throws SQLException, IOException, ImportException {
    Schema.migrateTo(url, user, password, about.path("schema").asText());
    connection.setAutoCommit(false);
    Instant now = Instant.now().truncatedTo(ChronoUnit.MICROS);
    Restore restore = new Restore(Ids.next(now), Instant.parse(about.path("made").asText()));
    if (schemaTracksRestores()) {
      begin(restore, now);
    }
    for (Map.Entry<String, List<Column>> table : TableCatalogue.all(sql).columns().entrySet()) {
      loadTable(table.getKey(), table.getValue());
      if (schemaTracksRestores()) {
        connection.commit();
      } // otherwise commit once, since this schema cannot mark a restore as incomplete
    }
    connection.commit();
    if (!keepSchema) {
      if (!schemaTracksRestores()) {
        Schema.migrateTo(url, user, password, Integer.toString(RESTORE_TRACKING_SCHEMA));
        begin(restore, now);
      }
      Schema.migrateTo(url, user, password, Schema.LATEST);
    }
    boolean intact = verifyAuditTrails();
    connection.commit();
    TreeHeadDirectory folder = new TreeHeadDirectory(heads);
    for (Path copy : headFiles()) {
      Path path = heads.resolve(name(copy));
      if (!Files.exists(path)) {
        Files.createDirectories(heads);
        Files.copy(copy, path);
      }
    }
    if (schemaTracksRestores() || !keepSchema) {
      folder.restored(restore.id());
      new SqlRestoreRepository(sql).markComplete(restore);
    }
    connection.commit();
    return intact;
  }

  private void begin(Restore restore, Instant now) throws SQLException {
    new SqlRestoreRepository(sql).begin(restore, now);
    connection.commit();
  }

  private void loadTable(String table, List<Column> columns)
      throws SQLException, IOException, ImportException {
    long rows = 0;
    try (BufferedReader lines = backup.lines(table);
        TableRowStreamer.BatchInserter into =
            new TableRowStreamer(connection, table, columns).inserter()) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        into.add(RowJsonCodec.read(line), line.length());
        rows++;
      }
      into.flush();
    }
    if (rows != about.path("rows").path(table).asLong()) {
      throw new ImportException("This backup was changed: rows of “" + table + "” are missing.");
    }
  }

  /**
   * Verifies the audit trails, which detects tampering even if the manifest was altered to match.
   */
  private boolean verifyAuditTrails() throws ImportException, SQLException {
    TreeHeadDirectory heads = new TreeHeadDirectory(backup.path().resolve(BackupFolder.HEADS));
    Set<String> faulty = new TreeSet<>();
    for (String partnership :
        sql.query("select partnership from partnership", row -> row.getString(1), List.of())) {
      VerificationReport checked =
          AuditTrailCheckCommand.check(sql, new PartnershipId(partnership), heads);
      if (!checked.isIntact()) {
        faulty.addAll(checked.lines());
      }
    }
    if (!faulty.isEmpty() && about.path("holds").asBoolean()) {
      throw new ImportException(
          "This backup was changed: its audit trail was intact when it was made,"
              + " and no longer is.\n"
              + String.join("\n", faulty));
    }
    return faulty.isEmpty();
  }

  private void printSummary(
      PrintStream to, boolean intact, List<String> known, String heads, boolean keepSchema) {
    long rows = 0;
    for (JsonNode table : about.path("rows")) {
      rows += table.asLong();
    }
    String made = LondonTime.format(Instant.parse(about.path("made").asText()));
    to.println(
        "Restored the backup of " + made + ": " + String.format(Locale.UK, "%,d", rows) + " rows.");
    to.println(
        intact
            ? "The audit trail was verified and is intact."
            : "The audit trail is NOT intact, and was not when the backup was made."
                + " Run verify for details.");
    JsonNode log = about.path("log");
    if (!log.isEmpty()) {
      to.println(
          "The source server's binary log continues "
              + (log.has("file")
                  ? "in " + log.path("file").asText() + " from " + log.path("position").asText()
                  : "after the transactions " + log.path("gtids").asText())
              + ". If you have it, apply it before the service is started.");
    }
    if (keepSchema) {
      to.println("The schema is that of the release that was backed up. Start that release on it.");
    }
    to.println(erasureNotice(known, heads, keepSchema));
    to.println(
        "Appointments ended since the backup are active again: ask each"
            + " partnership to review its people.");
  }

  private String erasureNotice(List<String> known, String heads, boolean keepSchema) {
    if (keepSchema && !schemaTracksRestores()) {
      return "Data erased since the backup has been restored, and that release does"
          + " not erase it again automatically. Ask each business unit to repeat its"
          + " erasures.";
    }
    return known.isEmpty()
        ? "There is no erasure log in "
            + heads
            + ", so data erased since the backup has been restored. Ask each business"
            + " unit to repeat its erasures."
        : "Data erased since the backup is erased again when the service starts.";
  }
}
