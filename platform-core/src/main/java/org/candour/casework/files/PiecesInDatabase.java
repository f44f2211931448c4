package org.candour.casework.files;

import java.io.IOException;
import org.candour.casework.store.Store;
import org.candour.casework.store.files.PieceStore;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;

/**
 * Stores chunks in the database, one transaction each, so that a slow upload or download does not
 * hold a connection.
 */
record PiecesInDatabase(Store store) implements PieceStore {

  @Override
  public void put(PartnershipId p, String file, int number, Octets piece) {
    store.untilDone(
        tx -> {
          tx.files().put(p, file, number, piece);
          return true;
        });
  }

  @Override
  public Octets get(PartnershipId p, String file, int number) throws IOException {
    return store
        .untilSure(tx -> tx.files().piece(p, file, number))
        .orElseThrow(() -> new IOException("piece " + number + " of a file is not there"));
  }

  /** Does nothing, because chunks are deleted with their file's row. */
  @Override
  public void remove(PartnershipId p, String file, int number) {}
}
