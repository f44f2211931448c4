package org.candour.deploy.database;

import java.nio.file.Path;
import java.util.UUID;

/** Creates fresh data directories under {@code target}. */
final class TestDataDirectories {

  private TestDataDirectories() {}

  static Path fresh() {
    return Path.of("target/test-homes", UUID.randomUUID().toString());
  }
}
