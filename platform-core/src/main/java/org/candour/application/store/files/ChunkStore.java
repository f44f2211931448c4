package org.candour.application.store.files;

import java.io.IOException;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/** Stores the encrypted chunks of files, in the database or in external storage. */
public interface ChunkStore {
  void put(PartnershipId partnership, String file, int number, ByteString chunk) throws IOException;

  ByteString get(PartnershipId partnership, String file, int number) throws IOException;

  /** Deletes a chunk. Succeeds if it is already gone. */
  void remove(PartnershipId partnership, String file, int number) throws IOException;
}
