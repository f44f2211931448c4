package org.candour.casework.store.packs;

import java.util.List;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;

/** Stores packs and the files generated from them. */
public interface Packs {
  /**
   * Creates a pack.
   *
   * @throws org.candour.casework.store.LostRace if its number is already in use
   */
  void begin(PartnershipId p, PackRow pack);

  /** Returns the packs of a review or meeting, in order. */
  List<PackRow> of(PartnershipId p, String subject, String about);

  /** Stores a pack's layout, which is then immutable. Returns false if it is already set. */
  boolean lay(PartnershipId p, String pack, Octets laid);

  /** Requests a file of a pack. A copy that is already queued or generated is left unchanged. */
  void ask(PartnershipId p, PackCopyRow copy);

  /** Returns a pack's files, most recently requested first. */
  List<PackCopyRow> copies(PartnershipId p, String pack);

  /** Returns the packs with a file waiting to be generated, oldest request first. */
  List<PackRow> waiting(PartnershipId p, int most);

  /** Saves the progress of generation. */
  void further(PartnershipId p, PackCopyRow copy, int done, int parts, int percent);

  /**
   * Records that generation succeeded or failed. Returns false if data has been erased since the
   * request, in which case the file must be discarded.
   *
   * @param asked the row as requested
   * @param now the row in its final state
   */
  boolean end(PartnershipId p, PackCopyRow asked, PackCopyRow now);
}
