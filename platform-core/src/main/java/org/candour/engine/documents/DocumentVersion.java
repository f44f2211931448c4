package org.candour.engine.documents;

import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.FileEvent;
import org.candour.engine.validation.KnownEntry;

/**
 * One version of a review's document.
 *
 * @param agency the agency whose document it is, if each agency attaches its own
 * @param sequence the sequence number of the entry that attached it
 * @param fileName empty once erased
 * @param sha256 the hash of the file as uploaded, in hex; empty once erased
 */
public record DocumentVersion(
    String document,
    Optional<String> agency,
    int number,
    long sequence,
    AttachedFile file,
    String fileName,
    String sha256,
    EntryMetadata attached) {

  /** Reads the version that an entry attaches, if it attaches one. */
  static Optional<DocumentVersion> of(KnownEntry known) {
    return known.event() instanceof FileEvent.FileAttached event
        ? event
            .document()
            .map(
                of ->
                    new DocumentVersion(
                        of.id(),
                        event.agency(),
                        of.version(),
                        known.sequence(),
                        event.file(),
                        event.textOf(AttachedFile.NAME),
                        event.textOf(AttachedFile.HASH),
                        known.entry().metadata()))
        : Optional.empty();
  }

  public boolean isErased() {
    return sha256.isEmpty();
  }

  /** Returns the answer that names this version. */
  Value asAnswer() {
    return new Value.Document(number, sequence, sha256);
  }
}
