package org.candour.application.common.tasks;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.DueFilter;
import org.candour.application.common.store.DueItem;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.actions.ActionAccessScope;
import org.candour.application.common.store.actions.ActionFilter;
import org.candour.application.common.store.actions.ActionItem;
import org.candour.application.common.store.actions.ActionRepository;
import org.candour.application.common.store.actions.ActionRow;
import org.candour.application.common.store.notes.NoteRepository;
import org.candour.application.common.store.notes.OwnNoteRow;
import org.candour.application.common.store.progress.OpenTaskItem;
import org.candour.application.common.store.progress.ProgressRepository;
import org.candour.application.common.store.progress.ReviewItem;
import org.candour.application.common.store.progress.TaskRepository;
import org.candour.application.common.store.summary.SummaryRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.tasks.Task;

/**
 * The part of the task query that depends on no reader. It checks no access, so its caller must
 * check each case before anyone is shown or sent a task.
 */
public record PartnershipTasks(PartnershipId partnership, Store.Tx tx, Instant now) {
  /** The scopes here cover every case and check no conflict, so their person is never read. */
  private static final PersonId NO_READER = new PersonId("no reader");

  public static PartnershipTasks of(RequestContext request) {
    return new PartnershipTasks(request.partnership(), request.tx(), request.now());
  }

  /** Returns every task of these cases, whether or not it is ready, by case id. */
  public Map<String, List<Task>> inCases(List<String> caseIds) {
    return atSteps(caseIds, Set.of());
  }

  /** The same for only some steps, unless none is named. */
  public Map<String, List<Task>> atSteps(List<String> caseIds, Set<String> steps) {
    return repository().ofCases(partnership, caseIds, steps);
  }

  /** The same for the cases in which a named person or an agency has a task. */
  public Map<String, List<Task>> inCasesAwaitingPeople() {
    return inCases(repository().dependingOnPeople(partnership));
  }

  /** Returns the work of these owners, with at most {@code maximum} rows from each source. */
  public List<TaskRepository.Owed> owedBy(Set<String> owners, int maximum) {
    return repository().owedBy(partnership, Optional.empty(), owners, now, maximum);
  }

  /**
   * Returns the deadlines of cases, but not their targets, in a half-open period, soonest first.
   */
  public List<DueItem> deadlines(Instant from, Instant before) {
    DueFilter dates = DueFilter.between(Optional.of(from), Optional.of(before)).withoutTargets();
    return tx.dueDates().next(partnership, everyCase(), dates, 0, Integer.MAX_VALUE).stream()
        .filter(item -> item.caseReference().isPresent())
        .toList();
  }

  /** Returns the current, dated tasks of these kinds, soonest first. */
  public List<OpenTaskItem> dated(List<Task.Kind> kinds) {
    return repository().everyonesDated(partnership, everyCase(), kinds, now, Integer.MAX_VALUE);
  }

  /** Returns the open actions that are due before a day, soonest first. */
  public List<ActionRow> actions(LocalDate before) {
    ActionAccessScope scope =
        new ActionAccessScope(
            NO_READER, true, Set.of(), today(), Set.of(), Set.of(), Map.of(), false);
    return tx
        .repository(ActionRepository.class)
        .list(partnership, scope, ActionFilter.open().before(before))
        .stream()
        .map(ActionItem::row)
        .toList();
  }

  /** Returns the open private tasks that are due before a day, soonest first. */
  public List<OwnNoteRow> privateTasks(LocalDate before) {
    return tx.repository(NoteRepository.class).everyonesTasks(partnership, before);
  }

  /**
   * Returns the types of these cases' reviews, as far as they are projected from the case as it is.
   */
  public Map<SummaryRepository.ReviewKey, String> reviewTypes(List<String> caseIds) {
    return tx
        .repository(ProgressRepository.class)
        .ofCases(partnership, everyCase(), caseIds)
        .stream()
        .filter(ReviewItem::current)
        .collect(
            Collectors.toMap(
                item -> new SummaryRepository.ReviewKey(item.inCase().id(), item.row().review()),
                item -> item.row().type()));
  }

  private AccessScope everyCase() {
    return new AccessScope(NO_READER, true, Set.of(), today()).excludedFromNoCase();
  }

  private LocalDate today() {
    return LondonTime.dayOf(now);
  }

  private TaskRepository repository() {
    return tx.repository(TaskRepository.class);
  }
}
