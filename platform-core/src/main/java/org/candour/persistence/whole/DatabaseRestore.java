package org.candour.persistence.whole;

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
import org.candour.casework.store.Ids;
import org.candour.casework.store.opening.Restores.Restore;
import org.candour.persistence.RecordCheck;
import org.candour.persistence.Schema;
import org.candour.persistence.row.NamedServers;
import org.candour.persistence.sql.Sql;
import org.candour.persistence.sql.SqlRestores;
import org.candour.persistence.whole.OwnedTables.Column;
import org.candour.proof.Checked;
import org.candour.proof.HeadsFolder;
import org.candour.tenancy.PartnershipId;
import org.candour.time.Civil;

/**
 * Restores a backup into an empty database at the backup's schema version, then migrates it. The
 * database is marked as incomplete, and the service will not start on it, until everything is
 * loaded and verified.
 */
public final class DatabaseRestore {
  private static final String DONE = "0";
  private static final String NOT_AS_WRITTEN = "1";
  private static final String NOT_DONE = "2";

  /** The option that skips migration, for rolling back to the release that made the backup. */
  public static final String AS_IT_WAS = "as-it-was";

  /** The first schema version that can record a restore. */
  private static final int SAYS_SO = 35;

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
    try (Connection connection = NamedServers.connect(url, user, password)) {
      BackupFolder backup = BackupFolder.open(Path.of(folder));
      JsonNode about = backup.about();
      if (about.path("format").asInt() != BackupFolder.FORMAT
          || about.path("schema").asInt() > Schema.newest(url, user, password)) {
        throw new CannotImport(
            "This backup was made by a newer release than this one. Restore it with that release.");
      }
      KeysFolder own = new KeysFolder(Path.of(headsKey), Path.of(filesKey));
      Optional<Path> copies =
          Optional.of(keys).filter(k -> !k.equals(KeysFolder.NONE)).map(Path::of);
      own.check(copies, about.path("keys"));
      WholeSeal.State seal = backup.seal(own.trusted(copies));
      if (seal == WholeSeal.State.BROKEN) {
        throw new CannotImport(
            "This backup was changed: its seal does not hold. Take another one.");
      }
      DatabaseRestore restore = new DatabaseRestore(connection, backup, about);
      List<String> newer = restore.headsFit(Path.of(heads));
      restore.empty();
      boolean back = how.equals(AS_IT_WAS);
      boolean holds = restore.take(url, user, password, Path.of(heads), back);
      if (copies.isPresent()) {
        own.takeFrom(copies.get());
      }
      restore.say(to, holds, newer, heads, back);
      if (seal == WholeSeal.State.UNKNOWN) {
        to.println(
            "It has no seal, or the key of its seal is not here. So it is not known whether names and lists in it were changed.");
      }
      return holds ? DONE : NOT_AS_WRITTEN;
    } catch (CannotImport e) {
      to.println("Nothing was restored. " + e.getMessage());
    } catch (SQLException | IOException | RuntimeException e) {
      to.println("Nothing was restored. " + e.getMessage());
      to.println("When that is mended, run the same command again.");
    }
    return NOT_DONE;
  }

  /**
   * Checks that the existing external heads match or extend those in the backup.
   *
   * @return the partnerships that have heads in the directory
   */
  private List<String> headsFit(Path heads) throws IOException, CannotImport {
    List<String> known = new ArrayList<>();
    for (Path copy : copies()) {
      Path there = heads.resolve(name(copy));
      if (copy.toString().endsWith(".heads") && Files.exists(there)) {
        long differs = Files.mismatch(copy, there);
        if (differs >= 0 && differs < Math.min(Files.size(copy), Files.size(there))) {
          throw new CannotImport(
              "The signed heads in "
                  + there
                  + " are not those that this backup goes on from. Move that folder elsewhere, and"
                  + " keep it.");
        }
        known.add(name(copy).replace(".heads", ""));
      }
    }
    return known;
  }

  private String name(Path copy) {
    return backup.path().resolve(BackupFolder.HEADS).relativize(copy).toString();
  }

  private List<Path> copies() throws IOException {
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
  private void empty() throws CannotImport, SQLException {
    List<String> tables =
        sql.query(
            "select table_name from information_schema.tables where table_schema = database()",
            row -> row.getString(1),
            List.of());
    if (tables.isEmpty()) {
      return;
    }
    if (!tables.contains("flyway_schema_history")) {
      throw new CannotImport("This database has tables of something else. Name an empty one.");
    }
    boolean cutOff = tables.contains("restored") && new SqlRestores(sql).cutOff();
    List<String> there =
        tables.contains("partnership")
            ? sql.query("select distinct name from partnership", row -> row.getString(1), List.of())
            : List.of();
    if (!cutOff && !there.isEmpty()) {
      throw new CannotImport(
          "There are partnerships here already: "
              + String.join(", ", there)
              + ". A restore never writes over anything. Name an empty home or database.");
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

  private boolean saysSo() {
    return about.path("schema").asInt() >= SAYS_SO;
  }

  private boolean take(String url, String user, String password, Path heads, boolean back)
      throws SQLException, IOException, CannotImport {
    Schema.bringTo(url, user, password, about.path("schema").asText());
    connection.setAutoCommit(false);
    Instant now = Instant.now().truncatedTo(ChronoUnit.MICROS);
    Restore restore = new Restore(Ids.next(now), Instant.parse(about.path("made").asText()));
    if (saysSo()) {
      begin(restore, now);
    }
    for (Map.Entry<String, List<Column>> table : OwnedTables.all(sql).columns().entrySet()) {
      rows(table.getKey(), table.getValue());
      if (saysSo()) {
        connection.commit();
      } // otherwise commit once, since this schema cannot mark a restore as incomplete
    }
    connection.commit();
    if (!back) {
      if (!saysSo()) {
        Schema.bringTo(url, user, password, Integer.toString(SAYS_SO));
        begin(restore, now);
      }
      Schema.bringTo(url, user, password, Schema.LATEST);
    }
    boolean holds = holds();
    connection.commit();
    HeadsFolder folder = new HeadsFolder(heads);
    for (Path copy : copies()) {
      Path there = heads.resolve(name(copy));
      if (!Files.exists(there)) {
        Files.createDirectories(heads);
        Files.copy(copy, there);
      }
    }
    if (saysSo() || !back) {
      folder.restored(restore.id());
      new SqlRestores(sql).whole(restore);
    }
    connection.commit();
    return holds;
  }

  private void begin(Restore restore, Instant now) throws SQLException {
    new SqlRestores(sql).begin(restore, now);
    connection.commit();
  }

  private void rows(String table, List<Column> columns)
      throws SQLException, IOException, CannotImport {
    long rows = 0;
    try (BufferedReader lines = backup.lines(table);
        TableRows.Into into = new TableRows(connection, table, columns).into()) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        into.add(RowText.read(line), line.length());
        rows++;
      }
      into.send();
    }
    if (rows != about.path("rows").path(table).asLong()) {
      throw new CannotImport("This backup was changed: rows of “" + table + "” are missing.");
    }
  }

  /**
   * Verifies the audit trails, which detects tampering even if the manifest was altered to match.
   */
  private boolean holds() throws CannotImport, SQLException {
    HeadsFolder heads = new HeadsFolder(backup.path().resolve(BackupFolder.HEADS));
    Set<String> faulty = new TreeSet<>();
    for (String one :
        sql.query("select partnership from partnership", row -> row.getString(1), List.of())) {
      Checked checked = RecordCheck.check(sql, new PartnershipId(one), heads);
      if (!checked.holds()) {
        faulty.addAll(checked.lines());
      }
    }
    if (!faulty.isEmpty() && about.path("holds").asBoolean()) {
      throw new CannotImport(
          "This backup was changed: its record was as it was written, and is not any more.\n"
              + String.join("\n", faulty));
    }
    return faulty.isEmpty();
  }

  private void say(PrintStream to, boolean holds, List<String> known, String heads, boolean back) {
    long rows = 0;
    for (JsonNode table : about.path("rows")) {
      rows += table.asLong();
    }
    String made = Civil.words(Instant.parse(about.path("made").asText()));
    to.println(
        "Everything is here as it was on "
            + made
            + ": "
            + String.format(Locale.UK, "%,d", rows)
            + " rows.");
    to.println(
        holds
            ? "Its record was checked, and is as it was written."
            : "Its record is NOT as it was written, as when the backup was made. See verify.");
    JsonNode log = about.path("log");
    if (!log.isEmpty()) {
      to.println(
          "The binary log of the server that was backed up goes on "
              + (log.has("file")
                  ? "in " + log.path("file").asText() + " from " + log.path("position").asText()
                  : "after the transactions " + log.path("gtids").asText())
              + ". If you have it, apply it before the service is started.");
    }
    if (back) {
      to.println(
          "Its tables are those of the release that it was saved from. Start that one here.");
    }
    to.println(erased(known, heads, back));
    to.println(
        "Whoever lost an appointment since then has it again: have the people of each partnership"
            + " looked through.");
  }

  private String erased(List<String> known, String heads, boolean back) {
    if (back && !saysSo()) {
      return "What was erased since then is here again, and that release does not erase it by"
          + " itself. Ask each business unit what it erased since, and have it erased again.";
    }
    return known.isEmpty()
        ? "Of what was erased since then nothing is known in "
            + heads
            + ", so it is here again. Ask each business unit what it erased since, and have it"
            + " erased again."
        : "What was erased since then is erased again when the service starts.";
  }
}
