package org.candour.application.cases.files;

import java.io.IOException;
import org.candour.application.common.store.DatabaseBudget;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.files.ChunkStore;
import org.candour.application.common.store.files.FileRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/**
 * Stores chunks in the database, one transaction each, so that a slow upload or download does not
 * hold a connection. A file's size has its own limit, so they are outside the request's {@link
 * DatabaseBudget}.
 */
record DatabaseChunkStore(Store store) implements ChunkStore {

  @Override
  public void put(PartnershipId partnership, String file, int number, ByteString chunk) {
    DatabaseBudget.uncounted(
        () ->
            store.inTransactionWithRetry(
                tx -> {
                  tx.repository(FileRepository.class).put(partnership, file, number, chunk);
                  return true;
                }));
  }

  @Override
  public ByteString get(PartnershipId partnership, String file, int number) throws IOException {
    return DatabaseBudget.uncounted(
            () ->
                store.inIdempotentTransaction(
                    tx -> tx.repository(FileRepository.class).chunk(partnership, file, number)))
        .orElseThrow(() -> new IOException("Chunk " + number + " of a file is missing"));
  }

  /** Does nothing, because chunks are deleted with their file's row. */
  @Override
  public void remove(PartnershipId partnership, String file, int number) {}
}
