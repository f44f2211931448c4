package org.candour.application.common.store.admin;

import java.time.Instant;
import java.util.Optional;

/**
 * Records restores of the whole database from a backup. They affect all partnerships, so there is
 * no tenant argument.
 */
public interface RestoreRepository {
  /**
   * A restore.
   *
   * @param backup when the backup was taken
   */
  record Restore(String id, Instant backup) {}

  /** Returns the restore that the service has not yet processed on startup, if any. */
  Optional<Restore> pending();

  /** Records that the post-restore work is complete. */
  void markProcessed(Instant at);
}
