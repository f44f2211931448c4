package org.candour.casework.store.packs;

import java.util.List;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;

/** Packs, and the files made of them. */
public interface Packs {
  /**
   * A pack begins.
   *
   * @throws org.candour.casework.store.LostRace when somebody else took its number
   */
  void begin(PartnershipId p, PackRow pack);

  /** Those of a review or a meeting, in order. */
  List<PackRow> of(PartnershipId p, String subject, String about);

  /** What a pack is made of, once and for all. False when that is known already. */
  boolean lay(PartnershipId p, String pack, Octets laid);

  /** Asks for a file of a pack. One that waits or is made stays as it is. */
  void ask(PartnershipId p, PackCopyRow copy);

  /** The files of a pack, the last that was asked for first. */
  List<PackCopyRow> copies(PartnershipId p, String pack);

  /** Packs of which a file is to be made, the first that was asked for first. */
  List<PackRow> waiting(PartnershipId p, int most);

  /** How far it has come. */
  void further(PartnershipId p, PackCopyRow copy, int done, int parts, int percent);

  /**
   * It is made, or failed. False when something was erased since it was asked for, so that it must
   * not be kept.
   *
   * @param asked as it was asked for
   * @param now as it is
   */
  boolean end(PartnershipId p, PackCopyRow asked, PackCopyRow now);
}
