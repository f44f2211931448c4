package org.candour.deploy.database;

import java.nio.file.Path;
import java.util.UUID;

/**
 * Creates fresh data directories under {@code target} and locates the database binaries that the
 * build unpacks.
 */
final class TestDataDirectories {
  static final Path PROGRAMS = Path.of("target/dist/mariadb");

  private TestDataDirectories() {}

  static Path fresh() {
    return Path.of("target/test-homes", UUID.randomUUID().toString());
  }
}
