package org.candour.application.cases.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.common.journal.JournalFormat;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.files.FileRepository;
import org.candour.application.common.store.files.FileRow;
import org.candour.application.common.store.files.FileTextRepository;
import org.candour.application.common.store.files.FileTextRepository.Attached;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.ReferralFile;
import org.candour.document.read.upload.UploadReader;
import org.candour.document.worker.UnreadableFileException;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/** Extracts the visible text of attachments and stores it for {@link AttachmentSearch}. */
record AttachmentIndexer(PartnershipId partnership, Store store, FileStorageConfig storage) {
  private static final Logger LOG = Logger.getLogger(AttachmentIndexer.class.getName());

  /** A larger file is left to the background job, so that its upload is not held up. */
  static final long MAX_BYTES_ON_UPLOAD = 2L << 20;

  /**
   * The job starts no further file of one partnership after this time, so that the others get a
   * turn.
   */
  private static final Duration TURN = Duration.ofSeconds(10);

  /**
   * Indexes files that were too large on upload, awaited a virus scan, came with a public referral
   * or predate the index.
   */
  void indexUnread(int maximum) {
    long end = System.nanoTime() + TURN.toNanos();
    for (Attached unread :
        store.inTransactionWithRetry(
            tx -> tx.repository(FileTextRepository.class).unread(partnership, maximum))) {
      store.inTransactionWithRetry(tx -> describe(tx, unread)).ifPresent(this::index);
      if (System.nanoTime() - end >= 0) {
        return;
      }
    }
  }

  private Optional<AttachedFile> describe(Store.Tx tx, Attached unread) {
    if (unread.isOfReferral()) {
      return tx
          .repository(PublicReferralRepository.class)
          .content(partnership, unread.subject())
          .stream()
          .flatMap(content -> content.files().stream())
          .map(ReferralFile::stored)
          .filter(file -> file.id().equals(unread.file()))
          .findFirst();
    }
    return tx.journals().after(partnership, unread.subject(), unread.sequence() - 1).stream()
        .findFirst()
        .flatMap(
            entry ->
                JournalFormat.read(entry.content().array(), entry.format()).what().attachedFile());
  }

  /**
   * Indexes one file. If its store is unavailable or its worker stops, the background job tries
   * again.
   */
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
      LOG.log(
          Level.WARNING, e, () -> "Cannot index file " + file.id() + " of " + partnership.value());
    }
  }

  private String text(AttachedFile file) throws IOException {
    if (file.type().startsWith("image/")) {
      return "";
    }
    try {
      return new UploadReader(partnership.value())
          .visibleText(
              new StoredFileService(store, storage).content(partnership, file.id(), file.length()),
              file.type());
    } catch (UnreadableFileException e) {
      if (e.reason() == UnreadableFileException.Reason.STOPPED) {
        throw new IOException("Its worker gave no answer", e);
      }
      LOG.info(
          () ->
              "File " + file.id() + " of " + partnership.value() + " is unreadable: " + e.reason());
      store.inTransactionWithRetry(
          tx -> tx.repository(FileRepository.class).markUnreadable(partnership, file.id()));
      return "";
    }
  }
}
