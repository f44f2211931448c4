package org.candour.application.common.store;

import java.time.Instant;
import java.util.Set;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/**
 * Tells the home page which of its lists to read. Most are empty for most users on most days.
 *
 * <p>Give each new list of this kind a {@link HomeList} constant.
 */
public interface HomeListRepository {
  /** A list that the home page reads only if it may have rows. */
  enum HomeList {
    /** The cases in which the person has a conflict of interest. */
    EXCLUSIONS,
    ACCESS_REQUESTS,
    PUBLIC_REFERRALS,
    SUBMITTED_DRAFTS,
    RETURNED_DRAFTS,

    DISCLOSURE_TASKS,
    MEETINGS_TO_PUBLISH,
    WITHHELD_FILES,
    MEETING_RECORDS,
    MINUTES,
    SENT_PACKS,
    OPEN_ACTIONS,
    LATE_IMPORTED_ACTIONS,
    UNFINISHED_IMPORTS,
    PROTECTION_CHECKS,
    /** Not a list, but the cases that must be projected again before any list is read. */
    EXPIRED_PROJECTIONS,
    RETURN_APPROVALS,
    SETUP_TASKS,
    LOST_PERIODS,
    /** The cases in which the person is the family contact. */
    FAMILY_CONTACTS,
    FAILED_MESSAGES
  }

  /**
   * Returns the lists that may have rows for a person, in one statement. It checks no permissions,
   * so a list's own query may still find nothing.
   */
  Set<HomeList> withRows(PartnershipId partnership, PersonId person, Instant now);
}
