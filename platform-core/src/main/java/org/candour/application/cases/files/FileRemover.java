package org.candour.application.cases.files;

import java.io.IOException;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.files.ChunkStore;
import org.candour.application.common.store.files.FileRepository;
import org.candour.application.common.store.files.FileRow;
import org.candour.domain.tenancy.PartnershipId;

/** Deletes the stored data of files that were erased or never attached. */
record FileRemover(PartnershipId partnership, Store store, FileStorageConfig storage) {
  private static final Logger LOG = Logger.getLogger(FileRemover.class.getName());

  /** Deletes a file. If the external store is unavailable, the remainder is retried later. */
  void remove(FileRow row) {
    remove(row.id(), row.outside(), row.chunkCount());
  }

  void remove(String id, boolean outside, int pieces) {
    Optional<ChunkStore> elsewhere = outside ? storage.outside() : Optional.empty();
    if (outside && elsewhere.isEmpty()) {
      LOG.warning("Files remain in an external store that is no longer configured");
      return;
    }
    try {
      if (elsewhere.isPresent()) {
        elsewhere.get().removeAll(partnership, id, pieces);
      }
      store.inTransactionWithRetry(
          tx -> tx.repository(FileRepository.class).remove(partnership, id));
    } catch (IOException e) {
      LOG.log(Level.WARNING, "Cannot delete a file; retrying in an hour", e);
    }
  }
}
