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
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.admin.RestoreRepository.Restore;
import org.candour.domain.rule.Plural;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;
import org.candour.persistence.AuditTrailCheckCommand;
import org.candour.persistence.BucketCheck;
import org.candour.persistence.Schema;
import org.candour.persistence.backup.ServiceKeyFiles.KeyChange;
import org.candour.persistence.backup.TableCatalogue.Column;
import org.candour.persistence.jpa.FailoverDataSource;
import org.candour.persistence.s3.S3ChunkStore;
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

  /** The option that accepts files which are in neither the backup nor the bucket. */
  public static final String ALLOW_MISSING_FILES = "allow-missing-files";

  /**
   * The option that only tests the backup. It writes no tree heads, keys or restore marker, so no
   * service will start on the copy.
   */
  public static final String TRIAL = "trial";

  /** The first schema version that can record a restore. */
  private static final int RESTORE_TRACKING_SCHEMA = 35;

  private final Connection connection;
  private final Sql sql;
  private final BackupFolder backup;
  private final JsonNode about;
  private final boolean trial;

  private DatabaseRestore(
      Connection connection, BackupFolder backup, JsonNode about, boolean trial) {
    this.connection = connection;
    this.sql = new Sql(connection);
    this.backup = backup;
    this.about = about;
    this.trial = trial;
  }

  /**
   * Restores the backup and prints the result. The backup, its keys and the bucket are checked
   * before anything is written.
   *
   * @param keys the directory with copies of the keys, or {@value ServiceKeyFiles#NONE}
   * @param options any of {@value #AS_IT_WAS}, {@value #ALLOW_MISSING_FILES} and {@value #TRIAL}
   * @return 0 on success, 1 if it was restored but files are missing or the audit trail was already
   *     not intact when backed up, 2 on failure
   */
  public static String run(
      String url,
      String user,
      String password,
      String folder,
      String keys,
      ServiceStorage storage,
      Set<String> options) {
    PrintStream to = System.out;
    try (Connection connection = FailoverDataSource.connect(url, user, password)) {
      BackupFolder backup = BackupFolder.open(Path.of(folder), storage);
      JsonNode about = backup.metadata();
      if (about.path("schema").asInt() > Schema.newest(url, user, password)) {
        throw BackupFolder.newerRelease();
      }
      ServiceKeyFiles own = storage.keyFiles();
      Optional<Path> copies =
          Optional.of(keys).filter(k -> !k.equals(ServiceKeyFiles.NONE)).map(Path::of);
      Optional<KeyChange> keyChange = own.check(copies, about.path("keys"));
      boolean signed = backup.verifySignature(own.trusted(copies));
      boolean trial = options.contains(TRIAL);
      DatabaseRestore restore = new DatabaseRestore(connection, backup, about, trial);
      restore.checkExternalHeads(storage.heads());
      boolean erasuresListed = new TreeHeadDirectory(storage.heads()).hasLogs();
      List<String> emptyTables = restore.tablesToDrop();
      backup.readAll();
      BackupBucketFiles files = BackupBucketFiles.of(backup);
      if (!options.contains(ALLOW_MISSING_FILES)) {
        requireFiles(files, storage);
      }

      if (storage.bucket().isPresent() && !files.copied().isEmpty()) {
        restore.loadFiles(files, storage.bucket().get(), to);
      }
      restore.drop(emptyTables);
      boolean keepSchema = options.contains(AS_IT_WAS);
      boolean intact = restore.load(url, user, password, storage.heads(), keepSchema, keyChange);
      if (copies.isPresent() && !trial) {
        own.installFrom(copies.get());
      }
      restore.printSummary(to, intact, erasuresListed, storage.heads(), keepSchema);
      if (!signed) {
        to.println(
            "The backup is unsigned, or its signing key is not available, so changes"
                + " to names and lists in it cannot be detected.");
      }
      if (keyChange.isPresent()) {
        to.println("The backup had an earlier files key. Its data now has the current one.");
      } else if (!Files.exists(storage.filesKey())
          && !(trial && copies.isPresent())
          && about.path("rows").path("attached_file").asLong() > 0) {
        to.println(
            "No attachment can be read until the files key is at " + storage.filesKey() + ".");
      }
      boolean filesWhole = restore.checkBucket(files, storage.bucket(), to);
      return intact && filesWhole ? EXIT_OK : EXIT_NOT_INTACT;
    } catch (ImportException e) {
      to.println("Nothing was restored. " + e.getMessage());
    } catch (SQLException | IOException | RuntimeException e) {
      to.println("Nothing was restored. " + PrivateFiles.describe(e));
      to.println("Fix the problem, then run the same command again.");
    }
    return EXIT_FAILED;
  }

  private static void requireFiles(BackupBucketFiles files, ServiceStorage storage)
      throws IOException, ImportException {
    String otherwise = " To restore everything else, add " + ALLOW_MISSING_FILES + ".";
    if (storage.bucket().isEmpty() && !files.copied().isEmpty()) {
      throw new ImportException(
          "This backup has files from a bucket. Set candour.files.store to the bucket that is to hold them."
              + otherwise);
    }
    List<String> missing = files.missingFrom(storage.bucket());
    if (!missing.isEmpty()) {
      throw new ImportException(describeMissing(missing, storage) + otherwise);
    }
  }

  static String describeMissing(List<String> paths, ServiceStorage storage) {
    return Plural.count(paths.size(), "file is", "files are")
        + (storage.bucket().isPresent()
            ? " in neither the backup nor the bucket: "
                + BucketCheck.listed(paths)
                + " The service may have erased or replaced a file since the backup."
            : " not in the backup, and candour.files.store is not set.");
  }

  private void loadFiles(BackupBucketFiles files, S3ChunkStore bucket, PrintStream to)
      throws IOException, ImportException {
    BucketMark mark = new BucketMark(bucket);
    if (trial) {
      mark.claimForTrial(files.copied());
    } else {
      mark.requireNoService(to);
    }
    files.restoreTo(bucket);
  }

  /** Reads the restored files back from the bucket, and returns whether all are whole. */
  private boolean checkBucket(
      BackupBucketFiles files, Optional<S3ChunkStore> bucket, PrintStream to) {
    Set<String> expected =
        Stream.concat(files.copied().stream(), files.leftOut().stream())
            .map(BucketCheck.BucketFile::path)
            .collect(Collectors.toSet());
    boolean whole = false;
    try {
      List<BucketCheck.BucketFile> wanted =
          BucketCheck.listAll(sql).stream().filter(file -> expected.contains(file.path())).toList();
      BucketCheck check = BucketCheck.run(sql, wanted, bucket, BucketCheck.Copy.NONE);
      if (check.whole() > 0) {
        to.println(
            Plural.groupedCount(check.whole(), "file") + " read back whole from the bucket.");
      }
      check.problems().forEach(to::println);
      whole = check.problems().isEmpty();
      connection.setAutoCommit(true);
      if (!trial && bucket.isPresent() && sql.hasTable("attached_file")) {
        Optional.of(UnreferencedFiles.find(sql, bucket.get()))
            .filter(unreferenced -> !unreferenced.isEmpty())
            .map(UnreferencedFiles::describe)
            .ifPresent(to::println);
      }
    } catch (IOException | SQLException | RuntimeException e) {
      // the restore itself is complete, so this must not be reported as its failure
      to.println(
          (whole
                  ? "The bucket was not searched for files newer than the backup: "
                  : "The bucket was not checked: ")
              + e.getMessage());
    }
    return whole;
  }

  /** Checks that the existing external heads match or extend those in the backup. */
  private void checkExternalHeads(Path heads) throws IOException, ImportException {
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
      }
    }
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
   * Returns all tables, provided that the database has no partnerships or holds only an interrupted
   * restore.
   */
  private List<String> tablesToDrop() throws ImportException {
    List<String> tables =
        sql.strings(
            "select table_name from information_schema.tables where table_schema = database()",
            List.of());
    if (tables.isEmpty()) {
      return tables;
    }
    if (!tables.contains("flyway_schema_history")) {
      throw new ImportException(
          "This database contains tables that are not Candour's. Specify an empty database.");
    }
    boolean cutOff =
        tables.contains("restored") && new SqlRestoreRepository(sql).hasInterruptedRestore();
    List<String> partnershipNames =
        tables.contains("partnership")
            ? sql.strings("select distinct name from partnership", List.of())
            : List.of();
    if (!cutOff && !partnershipNames.isEmpty()) {
      throw new ImportException(
          "The database already contains partnerships: "
              + String.join(", ", partnershipNames)
              + ". A restore never overwrites data. Specify an empty data directory or database.");
    }
    return tables;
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

  private boolean load(
      String url,
      String user,
      String password,
      Path heads,
      boolean keepSchema,
      Optional<KeyChange> keyChange)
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
    keyChange.ifPresent(
        change -> FilesKeyRewrap.run(sql, List.of(change.retired()), change.current()));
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
    if (!trial) {
      installHeads(heads);
    }
    if (schemaTracksRestores() || !keepSchema) {
      if (!trial) {
        new TreeHeadDirectory(heads).restored(restore.id());
      }
      new SqlRestoreRepository(sql).markComplete(restore);
    }
    connection.commit();
    return intact;
  }

  private void installHeads(Path heads) throws IOException {
    for (Path copy : headFiles()) {
      Path path = heads.resolve(name(copy));
      if (!Files.exists(path)) {
        Files.createDirectories(heads);
        Files.copy(copy, path);
      }
    }
  }

  private void begin(Restore restore, Instant now) throws SQLException {
    new SqlRestoreRepository(sql).begin(restore, now);
    connection.commit();
  }

  private void loadTable(String table, List<Column> columns)
      throws SQLException, IOException, ImportException {
    try (BufferedReader lines = backup.lines(table);
        TableRowStreamer.BatchInserter into =
            new TableRowStreamer(connection, table, columns).inserter()) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        into.add(RowJsonCodec.read(line), line.length());
      }
      into.flush();
    }
  }

  /**
   * Verifies the audit trails, which detects tampering even if the manifest was altered to match.
   */
  private boolean verifyAuditTrails() throws ImportException, SQLException {
    TreeHeadDirectory heads = new TreeHeadDirectory(backup.path().resolve(BackupFolder.HEADS));
    Set<String> faulty = new TreeSet<>();
    for (String partnership : sql.strings("select partnership from partnership", List.of())) {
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
      PrintStream to, boolean intact, boolean erasuresListed, Path heads, boolean keepSchema) {
    long rows = 0;
    for (JsonNode table : about.path("rows")) {
      rows += table.asLong();
    }
    String made = LondonTime.format(Instant.parse(about.path("made").asText()));
    to.println(
        "Restored the backup of " + made + ": " + String.format(Locale.UK, "%,d", rows) + " rows.");
    if (!intact) {
      to.println(
          "The audit trail is NOT intact, and was not when the backup was made."
              + " Run verify for details.");
    } else if (backup.lacksHeads(about)) {
      to.println("The backup lacks the tree heads, so its audit trail was not compared with them.");
    } else {
      to.println("The audit trail was verified and is intact.");
    }
    JsonNode log = about.path("log");
    if (!log.isEmpty()) {
      to.println(
          "The source server's binary log continues "
              + (log.has("file")
                  ? "in " + log.path("file").asText() + " from " + log.path("position").asText()
                  : "after the transactions " + log.path("gtids").asText())
              + ". If you have it, apply it before the service is started.");
    }
    if (trial) {
      to.println(
          "This was a trial, so no tree heads or keys were written. Do not start a service on this copy, and delete it when you have finished. For a real restore, stop every node first.");
      return;
    }
    if (keepSchema) {
      to.println("The schema is that of the release that was backed up. Start that release on it.");
    }
    to.println(erasureNotice(erasuresListed, heads, keepSchema));
    to.println(
        keepSchema
            ? "Ask each business unit to check the conflicts, restrictions, ended appointments and legal holds since the backup: releases up to 1.0.0 do not apply them again."
            : "When the service starts, it applies the logged protections again and gives each business unit a task that says what to repeat.");
  }

  private String erasureNotice(boolean erasuresListed, Path heads, boolean keepSchema) {
    if (keepSchema && !schemaTracksRestores()) {
      return "Data erased since the backup has been restored, and that release does"
          + " not erase it again automatically. Ask each business unit to repeat its"
          + " erasures.";
    }
    return !erasuresListed
        ? "There is no erasure log in "
            + heads
            + ", so data erased since the backup has been restored. Ask each business"
            + " unit to repeat its erasures."
        : "Data erased since the backup is erased again when the service starts. If release 1.0.0 or earlier crashed, ask each business unit to repeat the erasures of its last minutes.";
  }
}
