package org.candour.application.common.store;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.candour.domain.tenancy.PartnershipId;

/**
 * The deadline projection: one row for each open obligation. A subject's rows are replaced as a
 * set.
 */
public interface DueDateRepository {
  /** Replaces a subject's deadlines, writing only the differences. */
  void replace(PartnershipId partnership, String subject, List<DueRow> rows);

  /** Returns a subject's deadlines, soonest first. */
  List<DueRow> of(PartnershipId partnership, String subject);

  /** Returns the deadlines of these bodies' journals, which belong to no case, soonest first. */
  List<DueRow> ofBodies(PartnershipId partnership, List<String> subjects);

  /** Returns up to {@code maximum} of the cases that have a deadline, without checking access. */
  List<String> cases(PartnershipId partnership, int maximum);

  /** Counts the matching deadlines in cases that the caller has access to. */
  long count(PartnershipId partnership, AccessScope scope, DueFilter filter);

  /** Like {@link #count}, but stops at {@code maximum}. */
  long countUpTo(PartnershipId partnership, AccessScope scope, DueFilter filter, long maximum);

  /** The earliest deadline that the user may see in each of these cases, by case id. */
  Map<String, Instant> earliest(
      PartnershipId partnership, AccessScope scope, DueFilter filter, List<String> caseIds);

  /**
   * Returns up to {@code maximum} deadlines from {@code offset} with their case references, soonest
   * first, in cases that the caller has access to.
   */
  List<DueItem> next(
      PartnershipId partnership, AccessScope scope, DueFilter filter, long offset, int maximum);
}
