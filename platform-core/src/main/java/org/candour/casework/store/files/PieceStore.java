package org.candour.casework.store.files;

import java.io.IOException;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;

/** Stores the encrypted chunks of files, in the database or in external storage. */
public interface PieceStore {
  void put(PartnershipId p, String file, int number, Octets piece) throws IOException;

  Octets get(PartnershipId p, String file, int number) throws IOException;

  /** Deletes a chunk. Succeeds if it is already gone. */
  void remove(PartnershipId p, String file, int number) throws IOException;
}
