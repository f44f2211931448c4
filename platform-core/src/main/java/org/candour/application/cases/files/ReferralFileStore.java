package org.candour.application.cases.files;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.files.FileRepository;
import org.candour.application.common.store.files.FileRow;
import org.candour.application.common.store.files.FileStoreUnavailableException;
import org.candour.application.common.store.referral.ReferralFile;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.pathway.Paper;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.assessment.ReviewStatus;

/**
 * Stores the files of a referral, which belong to no case yet, with the checks of any other upload.
 */
public record ReferralFileStore(PartnershipId partnership, Store store, FileStorageConfig storage) {
  public static final int MAX_FILES = 5;
  public static final int MAX_BYTES = 10 * 1024 * 1024;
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
      receiveEach(uploads, now, received::add);
      return received;
    } catch (RollbackException refused) {
      remove(received);
      throw refused;
    }
  }

  /**
   * Stores each acceptable file and hands it over. Call it outside a transaction.
   *
   * @param keeper may refuse a file by rolling back
   * @throws RollbackException at the end, with a reason for each file that was not kept
   */
  public void receiveEach(Uploads uploads, Instant now, Consumer<ReferralFile> keeper) {
    List<Reason> reasons = new ArrayList<>();
    try {
      int count = 0;
      for (Optional<IncomingFile> next = uploads.next(); next.isPresent(); next = uploads.next()) {
        if (++count > MAX_FILES) {
          reasons.add(Reason.input("file", "Select up to " + MAX_FILES + " files."));
          break;
        }
        try {
          reasons.addAll(handOver(receive(next.get(), now), keeper));
        } catch (RejectedFileException rejected) {
          reasons.add(rejected.reason());
        }
      }
    } catch (IOException e) {
      LOG.log(
          FileStoreUnavailableException.caused(e) ? Level.WARNING : Level.FINE,
          "The upload of a referral's file did not finish",
          e);
      reasons.add(
          Reason.input("file", "Your files could not be uploaded.")
              .withRemedy("Try again, or send the referral without them."));
    }
    RollbackException.refuseIfAny(reasons);
  }

  private List<Reason> handOver(ReferralFile file, Consumer<ReferralFile> keeper) {
    try {
      keeper.accept(file);
      return List.of();
    } catch (RollbackException rollback) {
      remove(List.of(file));
      if (rollback.outcome() instanceof Outcome.Refused<?> refused) {
        return refused.reasons();
      }
      throw rollback;
    }
  }

  private ReferralFile receive(IncomingFile sent, Instant now)
      throws IOException, RejectedFileException {
    var limited =
        new FileStorageConfig(storage.keys(), storage.outside(), storage.scanner(), largest());
    ReceivedFile file =
        new UploadReceiver(partnership, store, limited).receive(sent.name(), sent.content(), now);
    return new ReferralFile(
        new AttachedFile(file.id(), file.type(), file.length(), file.sealed(), Optional.empty()),
        file.name(),
        file.hash());
  }

  /**
   * Attaches files to the referral of the case that the caller has just made, even if they cannot
   * open it.
   */
  public static void attach(CommandContext context, String reference, List<ReferralFile> files) {
    var handler =
        new CaseCommandHandler(
            new CommandContext(
                context.request(), context.options().forFollowUp(), context.fileTexts()));
    for (ReferralFile file : files) {
      CaseRow row = context.data().caseOf(reference).orElseThrow();
      LoadedCase loaded = context.load(row.id());
      Optional<String> review =
          loaded.assessment().reviews().stream().map(ReviewStatus::review).findFirst();
      var attached =
          new FileEvent.FileAttached(
              review,
              review.map(any -> Paper.REFERRAL),
              Optional.empty(),
              file.stored(),
              Map.of(
                  AttachedFile.NAME,
                  new Value.Text(file.name()),
                  AttachedFile.HASH,
                  new Value.Text(file.hash())),
              Optional.empty());
      handler.append(row, loaded.journal(), List.of(attached));
      if (!context
          .repository(FileRepository.class)
          .attach(
              context.partnership(),
              file.stored().id(),
              row.id(),
              loaded.journal().entries().size() + 1L)) {
        throw new IllegalStateException("Uploaded file not found");
      }
    }
  }

  /**
   * Stores a copy of a file of up to {@link #MAX_BYTES}. Call it outside a transaction.
   *
   * @throws RollbackException if it cannot be copied
   */
  public ReferralFile copy(FileView file, Instant now) {
    try {
      var content = new ByteArrayOutputStream();
      new StoredFileService(store, storage).writeTo(partnership, file.id(), content);
      return receive(
          new IncomingFile(file.name(), new ByteArrayInputStream(content.toByteArray())), now);
    } catch (RejectedFileException rejected) {
      throw RollbackException.refused(rejected.reason());
    } catch (IOException e) {
      LOG.log(Level.WARNING, "A referral's file could not be copied", e);
      throw RollbackException.refused(
          Reason.integrity("file", "“" + file.name() + "” could not be copied.")
              .withRemedy("Try again later."));
    }
  }

  /** Removes those files that no entry refers to, such as copies for a command that was refused. */
  public void removeUnlessAttached(Collection<ReferralFile> files) {
    remove(
        files.stream()
            .filter(
                file ->
                    store
                        .inTransactionWithRetry(
                            tx ->
                                tx.repository(FileRepository.class)
                                    .find(partnership, file.stored().id()))
                        .flatMap(FileRow::sequence)
                        .isEmpty())
            .toList());
  }

  public void remove(List<ReferralFile> files) {
    files.forEach(
        file -> new StoredFileService(store, storage).remove(partnership, file.stored().id()));
  }

  /** Describes a file, with the result of its virus scan. */
  public static FileView view(RequestContext request, ReferralFile file, Instant received) {
    Optional<FileRow> row =
        request.repository(FileRepository.class).find(request.partnership(), file.stored().id());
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
        FileConcealment.of(row, request.caller().inBusinessUnit()),
        List.of(),
        Optional.empty());
  }
}
