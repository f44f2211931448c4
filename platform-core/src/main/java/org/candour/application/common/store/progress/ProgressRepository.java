package org.candour.application.common.store.progress;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseFilter;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.tenancy.PartnershipId;

/**
 * The projection of review progress and open tasks.
 *
 * <p>A query for reviews returns those that the scope reads in full. It does not apply outstanding
 * declarations or limits on papers, so check its rows against the case before showing them to
 * anyone outside the business unit and scrutiny.
 */
public interface ProgressRepository {
  /** Stores the reviews of a case, marked with the row's tag and calendar. */
  void replaceReviews(PartnershipId partnership, CaseRow inCase, List<ReviewProgressRow> reviews);

  /** Stores the open tasks of a case, writing only those that have changed. */
  void replaceTasks(PartnershipId partnership, String caseId, List<OpenTaskRow> tasks);

  /** Returns up to {@code maximum} cases after this id whose reviews are missing or out of date. */
  List<CaseRow> outdated(PartnershipId partnership, String afterId, int maximum);

  /** Returns the reviews of the given cases. */
  List<ReviewItem> ofCases(PartnershipId partnership, AccessScope scope, List<String> caseIds);

  /** Returns up to {@code maximum} reviews of each of the phases, most urgent first. */
  List<ReviewItem> mostUrgent(
      PartnershipId partnership,
      AccessScope scope,
      List<ReviewProgressRow.Phase> phases,
      int maximum);

  /** Counts the reviews in a phase, stopping at {@code maximum}. */
  long count(
      PartnershipId partnership, AccessScope scope, ReviewProgressRow.Phase phase, long maximum);

  /**
   * The reviews with a running clock.
   *
   * @param passed how many have run out of time
   * @param ending those that are about to, soonest first
   */
  record ReviewClocks(long passed, List<ReviewItem> ending) {}

  /**
   * Counts the clocks that have run out by {@code now}, and lists those that do by {@code until}.
   */
  ReviewClocks clocks(
      PartnershipId partnership,
      AccessScope scope,
      Instant now,
      Instant until,
      long mostPassed,
      int mostEnding);

  /** Returns the reviews whose first time limit was concluded on or after a day, latest first. */
  List<ReviewItem> concludedSince(
      PartnershipId partnership, AccessScope scope, LocalDate day, int maximum);

  /** Returns the open tasks of the given cases by case id, without checking access. */
  Map<String, List<OpenTaskRow>> tasksOf(PartnershipId partnership, List<String> caseIds);

  /**
   * Returns the tasks without a due date, oldest case first. A decision for a meeting is no one's
   * own task.
   *
   * @param own whether to return only the scope's own tasks. Only a scope with access to every case
   *     gets anyone else's
   */
  List<OpenTaskItem> undatedTasks(
      PartnershipId partnership, AccessScope scope, boolean own, int maximum);

  /** Returns the scope's own approvals, soonest first. */
  List<OpenTaskItem> approvals(PartnershipId partnership, AccessScope scope, int maximum);

  /** Counts overdue returns, stopping at {@code maximum}. */
  long countOverdueReturns(PartnershipId partnership, AccessScope scope, Instant now, long maximum);

  /** Returns the cases with a matching review, newest first. */
  List<CaseRow> matching(
      PartnershipId partnership,
      AccessScope scope,
      CaseFilter cases,
      ReviewFilter reviews,
      long skip,
      int maximum);

  /** Counts the cases that {@link #matching} finds. */
  long countMatching(
      PartnershipId partnership, AccessScope scope, CaseFilter cases, ReviewFilter reviews);

  /** Returns the open tasks for one step of a review type, or of the duties of the case itself. */
  List<OpenTaskItem> tasksAtStep(
      PartnershipId partnership, AccessScope scope, String reviewType, String step, int maximum);
}
