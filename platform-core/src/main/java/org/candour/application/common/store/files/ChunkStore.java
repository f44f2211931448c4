package org.candour.application.common.store.files;

import java.io.IOException;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/** Stores the encrypted chunks of files, in the database or in external storage. */
public interface ChunkStore {
  void put(PartnershipId partnership, String file, int number, ByteString chunk) throws IOException;

  ByteString get(PartnershipId partnership, String file, int number) throws IOException;

  /** Deletes a chunk. Succeeds if it is already gone. */
  void remove(PartnershipId partnership, String file, int number) throws IOException;

  /**
   * Deletes all of a file's chunks, the last first, so that a retry finds what remains.
   *
   * @param recorded the number of chunks on record, which is too low for an abandoned upload
   */
  default void removeAll(PartnershipId partnership, String file, int recorded) throws IOException {
    int count = recorded;
    while (has(partnership, file, count)) {
      count++;
    }
    for (int number = count - 1; number >= 0; number--) {
      remove(partnership, file, number);
    }
  }

  /** Whether a chunk exists. A store whose chunks go with the file's row need not know. */
  default boolean has(PartnershipId partnership, String file, int number) throws IOException {
    return false;
  }
}
