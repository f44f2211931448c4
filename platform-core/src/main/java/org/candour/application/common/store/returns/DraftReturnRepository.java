package org.candour.application.common.store.returns;

import java.util.List;
import java.util.Optional;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** Stores draft returns answer by answer, so that several people can edit one. */
public interface DraftReturnRepository {
  /** Returns all saved answers of a return. */
  List<DraftAnswerRow> of(PartnershipId partnership, ReturnKey returnKey);

  /**
   * Inserts an answer, or replaces its previous version (optimistic locking).
   *
   * @return false if the previous version was no longer current
   */
  boolean put(PartnershipId partnership, ReturnKey returnKey, DraftAnswerRow row);

  /** Returns a return's approval request, or empty if there is none. */
  Optional<ReturnApprovalRow> findApproval(PartnershipId partnership, ReturnKey returnKey);

  /** Stores an approval request or hand-back, replacing the previous one. */
  void putApproval(PartnershipId partnership, ReturnApprovalRow row);

  /** Returns the approval requests in which this person is the approver or the author. */
  List<ReturnApprovalRow> approvalsInvolving(PartnershipId partnership, PersonId person);

  /** Deletes everything stored for a draft return. */
  boolean remove(PartnershipId partnership, ReturnKey returnKey);
}
