package org.candour.casework.store.files;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;

/**
 * Stores files in chunks.
 *
 * <p>An upload is started, its chunks are written, it is marked complete, and an entry then
 * attaches it. Files that are never attached are removed. Each chunk is a row and can have its own
 * transaction, so that an upload does not hold a database connection.
 */
public interface FileRows {
  /** Starts an upload. */
  void begin(PartnershipId p, String id, boolean outside, Instant at);

  /** Stores an encrypted chunk. Chunks are numbered from 0. */
  void put(PartnershipId p, String id, int number, Octets piece);

  Optional<Octets> piece(PartnershipId p, String id, int number);

  /** Marks an upload as complete. */
  boolean whole(PartnershipId p, String id, Octets key, int pieces, FileRow.Scan scan);

  /**
   * Links a file to the entry at this sequence number. Returns false if there is no such unattached
   * file.
   */
  boolean attach(PartnershipId p, String id, String subject, long place);

  /** Returns the files attached to a subject's entries, in sequence order. */
  List<FileRow> of(PartnershipId p, String subject);

  Optional<FileRow> find(PartnershipId p, String id);

  /** Records the result of a virus scan. */
  boolean scanned(PartnershipId p, String id, FileRow.Scan scan);

  /** Returns attached files awaiting a virus scan, oldest first. */
  List<FileRow> unscanned(PartnershipId p, int most);

  /**
   * Erases the file attached by the entry at this sequence number, by deleting its key and its
   * chunks in the database. External chunks become undecryptable and are removed later.
   */
  boolean forget(PartnershipId p, String subject, long place);

  /**
   * Returns files that can be removed: erased ones, and unattached uploads started before the given
   * instant.
   */
  List<FileRow> left(PartnershipId p, Instant before, int most);

  /** Deletes all that remains of a file. */
  boolean remove(PartnershipId p, String id);
}
