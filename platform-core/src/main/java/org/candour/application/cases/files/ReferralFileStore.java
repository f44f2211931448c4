package org.candour.application.cases.files;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.files.FileRepository;
import org.candour.application.common.store.files.FileRow;
import org.candour.application.common.store.referral.ReferralFile;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Stores the files of a public referral, which belong to no case yet, with the checks of any other
 * upload.
 */
public record ReferralFileStore(PartnershipId partnership, Store store, FileStorageConfig storage) {
  public static final int MAX_FILES = 5;
  private static final long MAX_BYTES = 10L * 1024 * 1024;
  private static final Logger LOG = Logger.getLogger(ReferralFileStore.class.getName());

  /** The files of a request, each of which is read before the next is asked for. */
  @FunctionalInterface
  public interface Uploads {
    Optional<IncomingFile> next() throws IOException;

    static Uploads of(List<IncomingFile> files) {
      Iterator<IncomingFile> remaining = files.iterator();
      return () -> remaining.hasNext() ? Optional.of(remaining.next()) : Optional.empty();
    }
  }

  /** Returns the size limit for each file, in bytes. */
  public long largest() {
    return Math.min(MAX_BYTES, storage.largest());
  }

  /**
   * Stores all the files or none. Call it outside a transaction.
   *
   * @throws RollbackException if one is refused
   */
  public List<ReferralFile> receive(Uploads uploads, Instant now) {
    List<ReferralFile> received = new ArrayList<>();
    try {
      for (Optional<IncomingFile> next = uploads.next(); next.isPresent(); next = uploads.next()) {
        if (received.size() == MAX_FILES) {
          throw abandon(received, Reason.input("file", "Select up to " + MAX_FILES + " files."));
        }
        received.add(receive(next.get(), now));
      }
      return received;
    } catch (RejectedFileException rejected) {
      throw abandon(received, rejected.reason());
    } catch (IOException e) {
      LOG.log(Level.INFO, "Cannot store the files of a public referral", e);
      throw abandon(
          received,
          Reason.input("file", "Your files could not be uploaded.")
              .withRemedy("Try again, or send the referral without them."));
    }
  }

  private ReferralFile receive(IncomingFile sent, Instant now)
      throws IOException, RejectedFileException {
    var limited =
        new FileStorageConfig(storage.keys(), storage.outside(), storage.scanner(), largest());
    UploadReceiver.ReceivedFile file =
        new UploadReceiver(partnership, store, limited).receive(sent.name(), sent.content(), now);
    return new ReferralFile(
        new AttachedFile(file.id(), file.type(), file.length(), file.sealed(), Optional.empty()),
        file.name(),
        file.hash());
  }

  private RollbackException abandon(List<ReferralFile> received, Reason reason) {
    remove(received);
    return RollbackException.refused(reason);
  }

  public void remove(List<ReferralFile> files) {
    files.forEach(
        file -> new StoredFileService(store, storage).remove(partnership, file.stored().id()));
  }

  /** Describes a file, with the result of its virus scan. */
  public static FileView view(RequestContext request, ReferralFile file, Instant received) {
    Optional<FileRow> row =
        request
            .tx()
            .repository(FileRepository.class)
            .find(request.partnership(), file.stored().id());
    return new FileView(
        0,
        file.stored(),
        Optional.empty(),
        Optional.empty(),
        file.name(),
        file.hash(),
        "The referrer",
        received,
        FileView.state(row),
        false,
        List.of());
  }
}
