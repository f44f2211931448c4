package org.candour.application.cases.files;

import java.io.IOException;
import java.io.OutputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.files.FileRepository;
import org.candour.application.common.store.publication.ReleaseRow;
import org.candour.document.read.text.HiddenContent;
import org.candour.document.read.text.HiddenKind;
import org.candour.document.read.upload.UploadReader;
import org.candour.document.worker.FileContent;
import org.candour.document.worker.UnreadableFileException;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Decides whether a stored file may be published, and makes the copy that is handed out. The stored
 * file keeps its properties, so nothing else may serve it to the public.
 */
public record PublicFiles(PartnershipId partnership, Store store, FileStorageConfig storage) {
  /** Says what stops a file from being published, where it is and how to remove it. */
  public List<String> obstacles(ReleaseRow.PublicFile file) {
    try {
      if (HiddenKind.anyStopsPublication(kinds(file))) {
        List<String> located =
            inspector()
                .inspect(file.id(), file.mediaType(), file.length())
                .obstaclesToPublication();
        if (!located.isEmpty()) {
          return located;
        }
      }
      copy(file);
      return List.of();
    } catch (UnreadableFileException e) {
      return HiddenContent.unread().obstaclesToPublication();
    } catch (IOException e) {
      return List.of("It could not be checked just now. " + UploadReader.TRY_AGAIN);
    }
  }

  /** Whether a published file is kept from the public. It is, unless it is known to be safe. */
  public boolean isWithheld(ReleaseRow.PublicFile file) {
    return inspector()
        .kindsIfAvailable(file.id(), file.mediaType(), file.length())
        .map(HiddenKind::anyStopsPublication)
        .orElse(true);
  }

  /**
   * Writes a file without its properties.
   *
   * @throws IOException if it is withheld, has been destroyed or cannot be read
   */
  public void writeTo(ReleaseRow.PublicFile file, OutputStream out) throws IOException {
    if (HiddenKind.anyStopsPublication(kinds(file))) {
      throw new IOException("The file is withheld");
    }
    try {
      out.write(copy(file));
    } catch (UnreadableFileException e) {
      throw new IOException("No public copy can be made", e);
    }
  }

  private Set<HiddenKind> kinds(ReleaseRow.PublicFile file) throws IOException {
    return inspector().kinds(file.id(), file.mediaType(), file.length());
  }

  private FileInspector inspector() {
    return new FileInspector(partnership, store, storage);
  }

  /** Many visitors fetch the same report, and each copy takes a worker's turn. */
  private byte[] copy(ReleaseRow.PublicFile file) throws IOException, UnreadableFileException {
    return new FileResults(partnership, store)
        .get(List.of(file.id()), file, byte[].class, copy -> copy.length, () -> make(file));
  }

  /** A file of which no copy can be made is withheld from then on. */
  private byte[] make(ReleaseRow.PublicFile file) throws IOException, UnreadableFileException {
    FileContent stored =
        new StoredFileService(store, storage).content(partnership, file.id(), file.length());
    try {
      return file.mediaType().equals(FileKind.TEXT.type())
          ? stored.bytes()
          : new UploadReader(partnership.value())
              .publicCopy(stored, file.mediaType(), file.label());
    } catch (UnreadableFileException e) {
      if (e.reason() == UnreadableFileException.Reason.STOPPED) {
        throw new IOException("Its worker gave no answer", e);
      }
      Set<HiddenKind> kinds = new HashSet<>(kinds(file));
      kinds.add(HiddenKind.UNREAD);
      store.inTransactionWithRetry(
          tx -> {
            FileRepository files = tx.repository(FileRepository.class);
            files.markMaybeWithheld(partnership, file.id());
            return files.recordHidden(partnership, file.id(), kinds);
          });
      throw e;
    }
  }
}
