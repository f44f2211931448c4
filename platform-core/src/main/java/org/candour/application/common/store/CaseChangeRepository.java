package org.candour.application.common.store;

import org.candour.domain.tenancy.PartnershipId;

/** The change feed of cases. A reader that resumes from its cursor misses no change. */
public interface CaseChangeRepository {
  /**
   * Assigns increasing change numbers to the cases written to since the last call. It must see
   * everything committed so far, so it has to be the first call in its transaction.
   *
   * @return whether more cases may be waiting for a number
   */
  boolean assignNumbers(PartnershipId partnership);

  /** Returns an empty page with the latest change number, or 0 if there is none. */
  ChangedCases newest(PartnershipId partnership);

  /**
   * Returns up to {@code maximum} cases that the caller has access to and that have a higher change
   * number.
   */
  ChangedCases since(PartnershipId partnership, AccessScope scope, long number, int maximum);

  /** Restarts the feed, which invalidates all earlier cursors. */
  void restart(PartnershipId partnership, String began);
}
