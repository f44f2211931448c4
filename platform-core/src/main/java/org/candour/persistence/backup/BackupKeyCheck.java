package org.candour.persistence.backup;

import java.nio.file.Path;
import java.util.Optional;

/** Reads the backup key as a backup would, without making one. */
public final class BackupKeyCheck {
  private BackupKeyCheck() {}

  /** Returns why the key file cannot be used, with the remedy, or empty if it can. */
  public static Optional<String> fault(Path file) {
    try {
      BackupKeys.read(file);
      return Optional.empty();
    } catch (ImportException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }
}
