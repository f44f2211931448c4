package org.candour.persistence.backup;

/** Thrown when the fault is in the backup itself, so that no setting or key can put it right. */
final class DamagedBackupException extends ImportException {
  private static final long serialVersionUID = 1L;

  DamagedBackupException(String problem) {
    super(problem + " Use another backup.");
  }
}
