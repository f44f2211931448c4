package org.candour.persistence.sql;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.admin.RestoreRepository;
import org.candour.persistence.jpa.SqlTimestamps;

public record SqlRestoreRepository(Sql sql) implements RestoreRepository {

  /** Records the start of a restore. */
  public void begin(Restore restore, Instant at) {
    sql.update(
        "insert into restored (id, backup_at, restored_at, whole) values (?, ?, ?, false)",
        restore.id(),
        SqlTimestamps.forStorage(restore.backup()),
        SqlTimestamps.forStorage(at));
  }

  /** Marks the restore as complete. It stays pending until the service next starts. */
  public void markComplete(Restore restore) {
    sql.update("update restored set whole = true where id = ?", restore.id());
  }

  /** Returns whether a restore was interrupted. */
  public boolean hasInterruptedRestore() {
    return sql.exists("select id from restored where not whole", List.of());
  }

  @Override
  public Optional<Restore> pending() {
    return sql.queryFirst(
        "select id, backup_at from restored where settled_at is null"
            + " order by restored_at desc limit 1",
        row -> new Restore(row.getString(1), SqlTimestamps.read(row, 2).orElseThrow()),
        List.of());
  }

  @Override
  public void markProcessed(Instant at) {
    sql.update(
        "update restored set settled_at = ? where settled_at is null",
        SqlTimestamps.forStorage(at));
  }
}
