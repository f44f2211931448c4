package org.candour.application.files;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.journal.JournalFormat;
import org.candour.application.store.Store;
import org.candour.application.store.files.FileRepository;
import org.candour.application.store.files.FileRow;
import org.candour.application.store.files.FileTextRepository;
import org.candour.application.store.files.FileTextRepository.Attached;
import org.candour.document.text.TextExtractor;
import org.candour.document.text.UnreadableFileException;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/** Extracts the visible text of attachments and stores it for {@link AttachmentSearch}. */
record AttachmentIndexer(PartnershipId partnership, Store store, FileStorageConfig storage) {
  private static final Logger LOG = Logger.getLogger(AttachmentIndexer.class.getName());

  /** A larger file is left to the background job, so that its upload is not held up. */
  static final long MAX_BYTES_ON_UPLOAD = 2L << 20;

  private static final TextExtractor.Limits LIMITS =
      new TextExtractor.Limits(1_000_000, Duration.ofSeconds(20));

  /** Indexes files that were too large on upload, awaited a virus scan or predate the index. */
  void indexUnread(int most) {
    for (Attached unread :
        store.inTransactionWithRetry(
            tx -> tx.repository(FileTextRepository.class).unread(partnership, most))) {
      store
          .inTransactionWithRetry(
              tx -> tx.journals().after(partnership, unread.subject(), unread.place() - 1))
          .stream()
          .findFirst()
          .flatMap(
              entry ->
                  JournalFormat.read(entry.content().array(), entry.format()).what().attachedFile())
          .ifPresent(this::index);
    }
  }

  /** Indexes one file. If its store is unavailable, the background job tries again. */
  void index(AttachedFile file) {
    try {
      Optional<ByteString> key =
          store
              .inTransactionWithRetry(
                  tx -> tx.repository(FileRepository.class).find(partnership, file.id()))
              .flatMap(FileRow::key);
      if (key.isEmpty()) {
        return;
      }
      FileCipher cipher = FileCipher.of(file.id(), key.get(), storage.keys().of(partnership));
      String text = text(file);
      ByteString words =
          cipher.encryptText(SearchNormaliser.searchable(text).getBytes(StandardCharsets.UTF_8));
      ByteString content = cipher.encryptText(text.getBytes(StandardCharsets.UTF_8));
      store.inTransactionWithRetry(
          tx -> {
            tx.repository(FileTextRepository.class).put(partnership, file.id(), words, content);
            return true;
          });
    } catch (IOException | GeneralSecurityException e) {
      LOG.log(Level.WARNING, "Cannot read a file to index its text", e);
    }
  }

  private String text(AttachedFile file) throws IOException {
    if (file.length() > TextExtractor.MAX_FILE_BYTES || file.type().startsWith("image/")) {
      return "";
    }
    ByteArrayOutputStream content = new ByteArrayOutputStream((int) file.length());
    new StoredFileService(store, storage).writeTo(partnership, file.id(), content);
    try {
      return TextExtractor.extract(content.toByteArray(), file.type(), LIMITS).plainText();
    } catch (UnreadableFileException e) {
      return ""; // search results say that such files are found by name only
    }
  }
}
