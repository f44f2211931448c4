package org.candour.casework.store.files;

import java.io.IOException;
import org.candour.proof.ByteString;
import org.candour.tenancy.PartnershipId;

/** Stores the encrypted chunks of files, in the database or in external storage. */
public interface ChunkStore {
  void put(PartnershipId partnership, String file, int number, ByteString chunk) throws IOException;

  ByteString get(PartnershipId partnership, String file, int number) throws IOException;

  /** Deletes a chunk. Succeeds if it is already gone. */
  void remove(PartnershipId partnership, String file, int number) throws IOException;
}
