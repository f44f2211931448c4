package org.candour.domain.journal;

import java.time.Instant;
import org.candour.domain.storage.Stored;

/** An event that records a restore from backup. */
public sealed interface RestoreEvent extends JournalEvent {
  /**
   * The database was restored from a backup, losing any signed entries recorded after it.
   *
   * @param restore the id of the restore
   * @param backup when the backup was made
   * @param kept the counter of the last signed tree head in the backup
   * @param lost the counter of the last head not in the backup; 0 if none was known
   * @param hash that head's hash, which distinguishes old copies of the heads from forged ones
   */
  @Stored("database-restored")
  record DatabaseRestored(String restore, Instant backup, long kept, long lost, String hash)
      implements RestoreEvent {}
}
