package org.candour.deploy.released;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.candour.deploy.database.TestDatabase;

/** A release whose stored data every later release must open. Never change its files. */
public enum Release {
  DECEMBER_18("2026-12-18", "2026-12-18", 9),
  DECEMBER_26("2026-12-26", "2026-12-25", 42),
  DECEMBER_29("2026-12-29", "2026-12-26", 72),
  DECEMBER_31("2026-12-31", "2026-12-30", 89);

  /** The newest release, 1.0.0. */
  public static final Release PREVIOUS = DECEMBER_31;

  private final String day;
  private final String apiVersion;
  private final int schema;

  Release(String day, String apiVersion, int schema) {
    this.day = day;
    this.apiVersion = apiVersion;
    this.schema = schema;
  }

  /** The releases that left files, a backup, an export and an {@code expected.json}. */
  static List<Release> withBackups() {
    return Stream.of(values()).filter(release -> release != DECEMBER_18).toList();
  }

  /** The releases with backups, other than the newest. */
  static List<Release> older() {
    return withBackups().stream().filter(release -> release != PREVIOUS).toList();
  }

  /** The releases that also left their backup and export encrypted. */
  static List<Release> withEncryption() {
    return Stream.of(values()).filter(release -> release.compareTo(DECEMBER_31) >= 0).toList();
  }

  /** Copies one of its keys into a directory, because a key that others can read is refused. */
  public Path copyKey(String name, Path directory) throws IOException {
    Path copy = Files.createDirectories(directory).resolve(name);
    Files.copy(folder().resolve(name), copy);
    return Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-------"));
  }

  String apiVersion() {
    return apiVersion;
  }

  public int schema() {
    return schema;
  }

  Instant endOfDay() {
    return Instant.parse(day + "T23:59:00Z");
  }

  public Path folder() {
    return Path.of("src/test/resources/released", day);
  }

  public Path dump() {
    return folder().resolve("database.sql.gz");
  }

  public Path heads() {
    return folder().resolve("heads");
  }

  JsonNode readJson(String file) throws IOException {
    return new ObjectMapper().readTree(folder().resolve(file).toFile());
  }

  /** Loads its database without migrating it. */
  public TestDatabase loadDatabase() throws IOException, InterruptedException {
    TestDatabase database = TestDatabase.withoutTables();
    database.load(dump());
    return database;
  }
}
