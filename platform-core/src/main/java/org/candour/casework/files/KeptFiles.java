package org.candour.casework.files;

import java.io.IOException;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Optional;
import org.candour.casework.store.Ids;
import org.candour.casework.store.Store;
import org.candour.casework.store.files.FileRow;
import org.candour.casework.store.files.FileRow.Scan;
import org.candour.casework.store.files.PieceStore;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;

/**
 * Reads and stores files by id, without access checks.
 *
 * <p>Used to read a file whose access has already been checked, and to store files that the service
 * generates. Those are encrypted like attachments but belong to no entry.
 */
public record KeptFiles(Store store, Vault vault) {

  /** Writes a file's content. */
  @FunctionalInterface
  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  /**
   * Writes the whole file to the stream.
   *
   * @throws IOException if the file is missing, erased or fails its integrity check
   */
  public void writeTo(PartnershipId p, String id, OutputStream out) throws IOException {
    FileRow row =
        store
            .untilDone(tx -> tx.files().find(p, id))
            .filter(its -> its.key().isPresent())
            .orElseThrow(() -> new IOException("a file is gone"));
    try {
      FileSeal seal = FileSeal.of(id, row.key().orElseThrow(), vault.keys().of(p));
      new SealedFile(p, row, seal, pieces(row.outside())).writeTo(out);
    } catch (GeneralSecurityException e) {
      throw new IOException("a file cannot be opened with the key that candour.files.key names", e);
    }
  }

  /** Stores a file and returns its id. Nothing is stored if writing fails. */
  public String keep(PartnershipId p, Instant now, Content content) throws IOException {
    String id = Ids.next(now);
    boolean outside = vault.outside().isPresent();
    store.untilDone(
        tx -> {
          tx.files().begin(p, id, outside, now);
          return true;
        });
    FileSeal seal = FileSeal.begun(id);
    SealingStream out = new SealingStream(p, id, seal, pieces(outside));
    boolean kept = false;
    try {
      content.writeTo(out);
      out.end();
      kept =
          store.untilDone(tx -> tx.files().whole(p, id, sealedKey(seal, p), out.put(), Scan.NONE));
      return id;
    } finally {
      if (!kept) {
        new FileRemoval(p, store, vault).remove(id, outside, out.put());
      }
    }
  }

  private Octets sealedKey(FileSeal seal, PartnershipId p) {
    try {
      return seal.sealedKey(vault.keys().of(p));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("a file could not be sealed", e);
    }
  }

  /** Deletes a file that is no longer needed. */
  public void remove(PartnershipId p, String id) {
    store
        .untilDone(tx -> tx.files().find(p, id))
        .ifPresent(new FileRemoval(p, store, vault)::remove);
  }

  private PieceStore pieces(boolean outside) {
    Optional<PieceStore> elsewhere = outside ? vault.outside() : Optional.empty();
    return elsewhere.orElseGet(() -> new PiecesInDatabase(store));
  }
}
