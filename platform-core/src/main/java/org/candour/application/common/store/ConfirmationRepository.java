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
   * Returns up to {@code maximum} of a person's rows since an instant, newest first.
   *
   * @param confirms whether to also include every attendance that is awaiting confirmation
   */
  List<UnconfirmedAttendanceRow> of(
      PartnershipId partnership, PersonId person, boolean confirms, Instant since, int maximum);
}
