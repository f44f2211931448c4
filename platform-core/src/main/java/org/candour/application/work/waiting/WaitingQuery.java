package org.candour.application.work.waiting;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.CaseListings;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseListing;
import org.candour.application.common.store.DueFilter;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.ReadKind;
import org.candour.application.meetings.DueDuty;
import org.candour.application.work.worklist.OthersTasks;
import org.candour.application.work.worklist.TaskQuery;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.tasks.Chase;
import org.candour.engine.tasks.Task;

/** Adds contacts and chases to the tasks that others owe. */
public record WaitingQuery(RequestContext request) {
  private static final int WORKING_DAYS_AHEAD = 10;

  /** Returns a page, without assessing a case. Pages go by due date. */
  WaitingList page(boolean all, int number) {
    request.listings().refreshExpired();
    OthersTasks others = TaskQuery.checked(request).others(DueDuty.rows(request));
    LocalDate until = lastDaySoon();
    long skip = (number - 1L) * WaitingList.PAGE_SIZE;
    long cap = Math.max(WaitingList.COUNT_CAP, skip + WaitingList.PAGE_SIZE);
    long total = others.count(DueFilter.all(), cap + 1);
    DueFilter pressing = OthersTasks.until(until).withReplies();
    long soon = others.count(pressing, cap + 1);
    long listed = all ? total : soon;
    List<WaitingItem> items =
        items(others.find(all ? DueFilter.all() : pressing, skip, WaitingList.PAGE_SIZE));
    return new WaitingList(
        request.caller(),
        request.now(),
        all,
        until,
        others.countOverdue(cap + 1),
        soon,
        total,
        new ListRows.Page<>(
            items, number, WaitingList.PAGE_SIZE, Math.min(listed, cap), listed > cap));
  }

  /** Returns the rows of a case that the caller has opened. Only the business unit has any. */
  public List<WaitingItem> in(RequestContext.OpenedCase opened) {
    return request.caller().inBusinessUnit() && opened.undeclared().isEmpty()
        ? items(TaskQuery.of(request).others(List.of()).in(opened))
        : List.of();
  }

  /** Returns those of these tasks that are still owed, and that the caller may see. */
  List<WaitingItem> withIds(Collection<String> ids) {
    List<WaitingItem> found = new ArrayList<>();
    for (String reference : ids.stream().map(WaitingItem::referenceIn).distinct().toList()) {
      found.addAll(
          reference.isEmpty()
              ? items(
                  TaskQuery.of(request)
                      .others(DueDuty.rows(request))
                      .withoutCase(row -> ids.contains(WaitingItem.idOf(row))))
              : request.open(reference).map(this::logged).orElse(List.of()));
    }
    return found.stream().filter(item -> ids.contains(item.id())).toList();
  }

  private List<WaitingItem> logged(RequestContext.OpenedCase opened) {
    request.logAccess(ReadKind.CASE, opened.row().id());
    return in(opened);
  }

  private List<WaitingItem> items(List<OthersTasks.Found> found) {
    if (found.isEmpty()) {
      return List.of();
    }
    Map<String, CaseListings.Listed> listings =
        request
            .listings()
            .of(found.stream().flatMap(each -> each.caseId().stream()).distinct().toList());
    Map<String, Chase> outside =
        found.stream().allMatch(each -> each.caseId().isPresent()) ? Map.of() : chasesWithoutCase();
    TaskContacts contacts = new TaskContacts(request);
    List<WaitingItem> items = new ArrayList<>();
    for (OthersTasks.Found each : found) {
      ListedTask row = each.row();
      Task task = row.task().orElseThrow();
      Optional<CaseListing> listing =
          each.caseId().map(listings::get).map(CaseListings.Listed::listing);
      Optional<TaskContact> contact = contacts.of(each, listing);
      Optional<Chase> chase = lastChase(row, listing.map(CaseListing::chases).orElse(outside));
      items.add(
          new WaitingItem(
              row,
              contacts.organisation(task, contact),
              contacts.mainNumber(task.owner().agency()),
              contact,
              chase,
              chase.map(last -> request.data().nameOf(new PersonId(last.by()))).orElse(""),
              task.isNational()));
    }
    items.sort(WaitingItem.mostPressing(request.today()));
    return items;
  }

  private static Optional<Chase> lastChase(ListedTask row, Map<String, Chase> chases) {
    return Optional.ofNullable(chases.get(WaitingItem.codeOf(row)))
        .filter(last -> WaitingItem.canBeChasedOn(row, last.day()));
  }

  /** Returns the last day on which a task counts as due soon. */
  public LocalDate lastDaySoon() {
    return request.data().calendar().after(request.today(), WORKING_DAYS_AHEAD);
  }

  /**
   * Returns the date still to come that was promised for each of these tasks in cases, if any was.
   */
  public Map<ListedTask, LocalDate> promises(List<OthersTasks.Found> found) {
    List<String> caseIds =
        found.stream().flatMap(each -> each.caseId().stream()).distinct().toList();
    Map<String, CaseListings.Listed> listings =
        caseIds.isEmpty() ? Map.of() : request.listings().of(caseIds);
    Map<ListedTask, LocalDate> promises = new LinkedHashMap<>();
    for (OthersTasks.Found each : found) {
      each.caseId()
          .map(listings::get)
          .flatMap(listed -> lastChase(each.row(), listed.listing().chases()))
          .filter(chase -> chase.awaitsPromise(request.today()))
          .flatMap(Chase::promised)
          .ifPresent(day -> promises.put(each.row(), day));
    }
    return promises;
  }

  private Map<String, Chase> chasesWithoutCase() {
    return Chase.in(
        request
            .data()
            .withoutPersonalValues(
                JournalSubject.ofPartnership(request.partnership().value()),
                Ids.ofPartnership(request.partnership())),
        new ActionPlan(List.of(), List.of()));
  }
}
