package org.candour.application.meetings.packs;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/** Stores packs and the files generated from them. */
public interface PackRepository {
  /**
   * Creates a pack.
   *
   * @throws org.candour.application.common.store.WriteConflictException if its number is already in
   *     use
   */
  void begin(PartnershipId partnership, PackRow pack);

  /** Returns the packs of a review or meeting, in order. */
  List<PackRow> of(PartnershipId partnership, String subject, String about);

  /**
   * Returns the meetings that start at or after an instant and have a sent pack, earliest first.
   */
  List<SentMeeting> sentForMeetingsFrom(PartnershipId partnership, Instant from);

  /**
   * A meeting that has a sent pack.
   *
   * @param versions differ once the body's journal, a case on the agenda, a sent pack or the number
   *     of files that await a scan has changed
   */
  record SentMeeting(PackTarget.OfMeeting target, Set<String> versions) {}

  /**
   * Gives an unsent pack its new creator and time, and discards its layout and files.
   *
   * @throws org.candour.application.common.store.WriteConflictException if it has been sent
   */
  void restart(PartnershipId partnership, PackRow pack);

  /**
   * Stores a pack's layout in place of the one in the row, if any. Returns false if it has been set
   * or replaced since, or the pack has been restarted.
   */
  boolean saveLayout(PartnershipId partnership, PackRow pack, ByteString layout);

  /** Records when a pack was sent. Returns false if it had already been sent. */
  boolean markSent(PartnershipId partnership, String pack, Instant at);

  /** Requests a file of a pack. A copy that is already queued or generated is left unchanged. */
  void requestCopy(PartnershipId partnership, PackCopyRow copy);

  /** Returns a pack's files, most recently requested first. */
  List<PackCopyRow> copies(PartnershipId partnership, String pack);

  /** Returns the packs with a file waiting to be generated, oldest request first. */
  List<PackRow> waiting(PartnershipId partnership, int maximum);

  /** Saves the progress of generation. */
  void saveProgress(PartnershipId partnership, PackCopyRow copy, int done, int parts, int percent);

  /**
   * Records that generation succeeded or failed. Returns false if data has been erased since the
   * request, in which case the file must be discarded.
   *
   * @param requested the row as requested
   * @param finished the row in its final state
   */
  boolean end(PartnershipId partnership, PackCopyRow requested, PackCopyRow finished);
}
