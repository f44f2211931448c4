package org.candour.application.common.store;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.tenancy.PartnershipId;

/** The case list, a projection of the case journals. */
public interface CaseRepository {
  /**
   * Allocates the year's next case number. The sequence has no gaps: a rollback releases the
   * number.
   */
  long nextReference(PartnershipId partnership, int year);

  /** Inserts the deadlines and tasks of a new case. They do not wait for its reference. */
  void prepare(PartnershipId partnership, String id, CaseProjection projection);

  /** Inserts a new case with the projections that {@link #prepare} left. */
  void open(PartnershipId partnership, CaseRow row, CaseProjection projection);

  Optional<CaseRow> byId(PartnershipId partnership, String id);

  /** Returns those of these cases that exist. */
  List<CaseRow> byIds(PartnershipId partnership, Collection<String> ids);

  Optional<CaseRow> byReference(PartnershipId partnership, String reference);

  /** Whether the partnership has any case that is not a matter. */
  boolean any(PartnershipId partnership);

  /** Returns when the first case that is not a matter was recorded. */
  Optional<Instant> firstRecorded(PartnershipId partnership);

  /**
   * Returns the cases whose first referral was received at or after {@code from} and before {@code
   * to}.
   */
  List<CaseRow> received(PartnershipId partnership, Instant from, Instant to);

  /**
   * Returns up to {@code maximum} open cases after this id, in id order. For building projections
   * only, not for lists shown to users.
   */
  List<CaseRow> openAfter(PartnershipId partnership, String id, int maximum);

  /**
   * Returns up to {@code maximum} open cases after this id, in id order, whose dates were
   * calculated with a different calendar.
   */
  List<CaseRow> withOutdatedCalendar(
      PartnershipId partnership, String calendar, String id, int maximum);

  /** Stores whether a case is on hold, and whether it is erased as of its last update. */
  void updateRetention(PartnershipId partnership, String id, boolean held, boolean erased);

  /** Returns the cases on hold that the caller has access to, oldest first. */
  List<CaseRow> onHold(PartnershipId partnership, AccessScope scope);

  /**
   * Returns the ended cases received before an instant that the caller has access to, oldest first.
   * Excludes cases on hold, and erased cases with no later entries.
   */
  List<CaseRow> ended(PartnershipId partnership, AccessScope scope, Instant receivedBefore);

  /** Stores the subject of a case. */
  void updateSubject(PartnershipId partnership, String id, CaseSubject subject);

  /** Returns every case that the caller has access to, newest first, for searching. */
  List<CaseRow> accessibleTo(PartnershipId partnership, AccessScope scope);

  /**
   * Locks the case against other writers until the transaction ends. Returns false if it has
   * changed since the row was read.
   */
  boolean lock(PartnershipId partnership, CaseRow row);

  /** Returns the distinct cases on a meeting's agenda. */
  List<CaseRow> atMeeting(PartnershipId partnership, String body, String meeting);

  /**
   * Updates a case's row (kind, status, next deadline, tag) and its projections. Access data,
   * deadlines and tasks that are unchanged since the previous update are neither read nor written.
   */
  void update(PartnershipId partnership, CaseRow row, CaseProjection projection);

  /**
   * Returns page {@code number} (from 1) of 25 cases, newest first by id. Both the rows and the
   * total cover only cases that the caller has access to.
   */
  PageOfCases list(PartnershipId partnership, AccessScope scope, CaseFilter filter, int number);

  /** Returns the same page without counting the cases. */
  List<CaseRow> page(PartnershipId partnership, AccessScope scope, CaseFilter filter, int number);

  /** Counts the matching cases, stopping at {@code maximum}. */
  long countUpTo(PartnershipId partnership, AccessScope scope, CaseFilter filter, long maximum);

  /**
   * Keyset pagination: returns up to {@code maximum} cases older than the one with this id, or the
   * newest cases if the id is empty.
   */
  List<CaseRow> older(
      PartnershipId partnership, AccessScope scope, CaseFilter filter, String id, int maximum);

  /**
   * Returns up to {@code maximum} of the cases that a person can open, newest first, visiting no
   * others.
   */
  List<CaseRow> newest(PartnershipId partnership, AccessScope scope, int maximum);
}
