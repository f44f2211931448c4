package org.candour.application.cases.files;

import java.io.IOException;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Optional;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.files.ChunkStore;
import org.candour.application.common.store.files.FileRepository;
import org.candour.application.common.store.files.FileRow;
import org.candour.application.common.store.files.FileRow.Scan;
import org.candour.document.read.inspect.InspectedText;
import org.candour.document.read.inspect.UncheckedKind;
import org.candour.document.read.upload.UploadReader;
import org.candour.document.worker.FileContent;
import org.candour.document.worker.UnreadableFileException;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/**
 * Reads and stores files by id, without access checks.
 *
 * <p>Used to read a file whose access has already been checked, and to store files that the service
 * generates. Those are encrypted like attachments but belong to no entry.
 */
public record StoredFileService(Store store, FileStorageConfig storage) {

  /** Returns a file for a worker to read. Every attempt is recorded. */
  public FileContent content(PartnershipId partnership, String id, long length) {
    return new FileContent(
        length,
        out -> writeTo(partnership, id, out),
        new StoredReadAttempts(store, partnership, id));
  }

  /**
   * Writes the whole file to the stream.
   *
   * @throws IOException if the file is missing, erased or fails its integrity check
   */
  public void writeTo(PartnershipId partnership, String id, OutputStream out) throws IOException {
    FileRow row =
        store
            .inTransactionWithRetry(tx -> tx.repository(FileRepository.class).find(partnership, id))
            .filter(fileRow -> fileRow.key().isPresent())
            .orElseThrow(() -> new IOException("File not found"));
    try {
      FileCipher cipher =
          FileCipher.of(id, row.key().orElseThrow(), storage.keys().of(partnership));
      new EncryptedFile(partnership, row, cipher, chunkStore(row.outside())).writeTo(out);
    } catch (GeneralSecurityException e) {
      throw new IOException("Cannot decrypt a file with the key in candour.files.key", e);
    }
  }

  /** Stores a file and returns its id. Nothing is stored if writing fails. */
  public String save(PartnershipId partnership, Instant now, FileContent.Source content)
      throws IOException {
    String id = Ids.next(now);
    boolean outside = storage.outside().isPresent();
    store.inTransactionWithRetry(
        tx -> {
          tx.repository(FileRepository.class).begin(partnership, id, outside, now);
          return true;
        });
    FileCipher cipher = FileCipher.withNewKey(id);
    EncryptingChunkStream out =
        new EncryptingChunkStream(partnership, id, cipher, chunkStore(outside));
    boolean kept = false;
    try {
      content.writeTo(out);
      out.end();
      kept =
          store.inTransactionWithRetry(
              tx ->
                  tx.repository(FileRepository.class)
                      .complete(
                          partnership, id, wrappedKey(cipher, partnership), out.put(), Scan.NONE));
      return id;
    } finally {
      if (!kept) {
        new FileRemover(partnership, store, storage).remove(id, outside, out.put());
      }
    }
  }

  private ByteString wrappedKey(FileCipher cipher, PartnershipId partnership) {
    try {
      return cipher.wrappedKey(storage.keys().of(partnership));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("File encryption failed", e);
    }
  }

  /** Returns a partnership's files as the public may have them. */
  public PublicFiles forPublic(PartnershipId partnership) {
    return new PublicFiles(partnership, store, storage);
  }

  /** Returns what has already been made from a partnership's files. */
  public FileResults results(PartnershipId partnership) {
    return new FileResults(partnership, store);
  }

  /** Deletes a file that is no longer needed. */
  public void remove(PartnershipId partnership, String id) {
    store
        .inTransactionWithRetry(tx -> tx.repository(FileRepository.class).find(partnership, id))
        .ifPresent(new FileRemover(partnership, store, storage)::remove);
  }

  private ChunkStore chunkStore(boolean outside) {
    Optional<ChunkStore> elsewhere = outside ? storage.outside() : Optional.empty();
    return elsewhere.orElseGet(() -> new DatabaseChunkStore(store));
  }

  /**
   * Reads every text that a file stores, in a worker. Any failure is reported as unchecked. Call it
   * outside a transaction.
   */
  public InspectedText inspect(PartnershipId partnership, String id, String type, long length) {
    try {
      return new UploadReader(partnership.value())
          .storedText(content(partnership, id, length), type);
    } catch (UnreadableFileException e) {
      return InspectedText.unread(UncheckedKind.UNREADABLE_FILE);
    } catch (IOException e) {
      return InspectedText.unread(UncheckedKind.UNAVAILABLE_FILE);
    }
  }
}
