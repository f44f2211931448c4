package org.candour.casework.store.returns;

import java.util.List;
import java.util.Optional;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

/** Stores draft returns answer by answer, so that several people can edit one. */
public interface HalfReturns {
  /** Returns all saved answers of a return. */
  List<HalfAnswerRow> of(PartnershipId p, ReturnOf its);

  /**
   * Inserts an answer, or replaces its previous version (optimistic locking).
   *
   * @return false if the previous version was no longer current
   */
  boolean put(PartnershipId p, ReturnOf its, HalfAnswerRow row);

  /** Returns a return's approval request, or empty if there is none. */
  Optional<WordRow> word(PartnershipId p, ReturnOf its);

  /** Stores an approval request or hand-back, replacing the previous one. */
  void putWord(PartnershipId p, WordRow row);

  /** Returns the approval requests in which this person is the approver or the author. */
  List<WordRow> words(PartnershipId p, PersonId person);

  /** Deletes everything stored for a draft return. */
  boolean remove(PartnershipId p, ReturnOf its);
}
