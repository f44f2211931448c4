package org.candour.application.common.store;

import java.time.Instant;
import java.util.List;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/**
 * The projection of recorded meeting attendances that the attendee has not yet confirmed or
 * disputed.
 */
public interface ConfirmationRepository {
  /** Replaces all rows of a case. */
  void replace(PartnershipId partnership, String caseId, List<UnconfirmedAttendanceRow> rows);

  /**
   * Returns the records that a person has yet to confirm, newest first, without checking access.
   *
   * @param confirms whether they may also confirm any record that counts only once it is confirmed
   * @param waitingSince when the earliest such record to return was made
   * @param othersSince the same for records that already count
   */
  List<UnconfirmedAttendanceRow> of(
      PartnershipId partnership,
      PersonId person,
      boolean confirms,
      Instant waitingSince,
      Instant othersSince);
}
