package org.candour.application.common.store.progress;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.DueFilter;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.TaskOwner;
import org.candour.engine.tasks.UnheldWork;

/** The projection of every case's tasks. Queries cover only the cases that their scope can open. */
public interface TaskRepository {
  /** The most tasks that are counted with the first of them. */
  int COUNT_CAP = 100;

  /**
   * The first tasks of a list.
   *
   * @param total how many there are; above {@link #COUNT_CAP}, only that there are more
   */
  record Found(List<OpenTaskItem> first, int total) {}

  /**
   * A current task, an open action or an awaited reply about learning.
   *
   * @param owner its owner, whose name is stored only for a task
   * @param id as in {@link UnheldWork.Item}
   */
  record Owed(
      String caseId,
      String reference,
      TaskOwner owner,
      UnheldWork.Source source,
      String id,
      boolean isReturn) {}

  /**
   * Returns the work of these owners, with at most {@code maximum} rows from each source.
   *
   * @param scope empty to check no access
   */
  List<Owed> owedBy(
      PartnershipId partnership,
      Optional<AccessScope> scope,
      Set<String> owners,
      Instant now,
      int maximum);

  /** Stores the tasks of a case, writing only those that have changed. */
  void replace(PartnershipId partnership, String caseId, List<Task> tasks);

  /** Notes that a case's tasks are up to date. Saving the case itself also does this. */
  void markCurrent(PartnershipId partnership, String caseId);

  /** Returns the ids of the cases in which a named person or an agency has a task. */
  List<String> dependingOnPeople(PartnershipId partnership);

  /** Returns those of {@link #dependingOnPeople} that were last written or checked before then. */
  List<String> uncheckedSince(PartnershipId partnership, Instant since);

  /** Records that the case's tasks suit the people who were appointed at this instant. */
  void markChecked(PartnershipId partnership, String caseId, Instant at);

  /**
   * Returns the tasks of the given cases by case id, without checking access.
   *
   * @param steps the ids of the steps whose tasks are wanted; empty for all tasks
   */
  Map<String, List<Task>> ofCases(
      PartnershipId partnership, List<String> caseIds, Set<String> steps);

  /**
   * Returns the scope's own current tasks that are due within the filter's dates, soonest first.
   */
  Found dated(
      PartnershipId partnership, AccessScope scope, DueFilter dates, Instant now, int maximum);

  /**
   * Returns the soonest of the scope's own current tasks: those that are due before an instant, but
   * no fewer than {@code minimum} and no more than {@code maximum}.
   */
  Found pressing(
      PartnershipId partnership,
      AccessScope scope,
      Instant before,
      Instant now,
      int minimum,
      int maximum);

  /** Counts what {@link #dated} finds, stopping at {@code maximum}. */
  long countDated(
      PartnershipId partnership, AccessScope scope, DueFilter dates, Instant now, long maximum);

  /**
   * Returns the current tasks without a due date, oldest case first.
   *
   * @param own whether to return only the scope's own tasks. Only a scope with access to every case
   *     gets anyone else's
   */
  Found undated(
      PartnershipId partnership, AccessScope scope, boolean own, Instant now, int maximum);

  /** Returns the scope's own current tasks without a due date, in an order. */
  Found mostNeeded(PartnershipId partnership, AccessScope scope, UndatedOrder order, int maximum);

  /** Returns every owner's current, dated tasks of these kinds, soonest first. */
  List<OpenTaskItem> everyonesDated(
      PartnershipId partnership,
      AccessScope scope,
      List<Task.Kind> kinds,
      Instant now,
      int maximum);

  /** Returns everyone's current tasks that the business unit has given a target, soonest first. */
  List<OpenTaskItem> withUnitTargets(
      PartnershipId partnership, AccessScope scope, Instant now, int maximum);

  /**
   * Returns the current tasks of every owner but these, and the replies that outside bodies owe:
   * the soonest first, then the undated.
   *
   * @param dates leaves out the undated unless it has no bounds, or asks for replies
   */
  List<OpenTaskItem> ofOthers(
      PartnershipId partnership,
      AccessScope scope,
      Set<String> except,
      DueFilter dates,
      Instant now,
      int maximum);

  /** Counts what {@link #ofOthers} finds, stopping at {@code maximum}. */
  long countOfOthers(
      PartnershipId partnership,
      AccessScope scope,
      Set<String> except,
      DueFilter dates,
      Instant now,
      long maximum);

  /** Returns the scope's own current tasks of these kinds, soonest first. */
  List<OpenTaskItem> ofKinds(
      PartnershipId partnership,
      AccessScope scope,
      List<Task.Kind> kinds,
      Instant now,
      int maximum);

  /**
   * Returns everyone's tasks for one step of a review type, or of the duties of the case itself.
   */
  List<OpenTaskItem> atStep(
      PartnershipId partnership, AccessScope scope, String reviewType, String step, int maximum);

  /**
   * Counts the overdue returns in the reviews that the scope reads in full, stopping at {@code
   * maximum}.
   */
  long countOverdueReturns(PartnershipId partnership, AccessScope scope, Instant now, long maximum);
}
