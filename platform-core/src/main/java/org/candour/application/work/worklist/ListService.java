package org.candour.application.work.worklist;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.cases.files.AttachmentSearch;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.DueItem;
import org.candour.application.meetings.MeetingService;
import org.candour.application.work.search.SearchResults;
import org.candour.document.write.xlsx.SpreadsheetDownload;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.time.LondonTime;
import org.candour.engine.family.FamilyMember;

/**
 * Queries for the work list, case list and meeting list. Results are empty for a user with no role
 * in the partnership.
 */
public record ListService(QueryRunner queries, AttachmentSearch attachments) {
  /** The most tasks without a due date that a list shows. */
  public static final int MAX_UNDATED = 100;

  /** Returns a page of the work list, earliest deadline first. */
  public ListRows.Work work(TenantUser user, boolean mineOnly, int page) {

    return current(user, request -> new WorkListQueries(request).work(mineOnly, page))
        .orElseGet(WorkListQueries::emptyWork);
  }

  /**
   * Returns a page of the work list with capped counts: above the cap, it reports only that there
   * are more.
   */
  public ListRows.Work workCapped(TenantUser user, boolean mineOnly, int page) {
    return current(user, request -> new WorkListQueries(request).capped(mineOnly, page))
        .orElseGet(WorkListQueries::emptyWork);
  }

  /** Returns a page of the filtered work list, including actions and the caller's reminders. */
  public ListRows.Tasks work(TenantUser user, ListRows.WorkFilter which, int page) {
    return current(
            user,
            request -> {
              MergedTasks tasks = TaskQuery.checked(request).dated(which.mine());
              return new ListRows.Tasks(
                  tasks.count(ListRows.WorkFilter.Due.OVERDUE),
                  tasks.count(ListRows.WorkFilter.Due.WEEK),
                  tasks.page(which.due(), page, DueItem.PAGE));
            })
        .orElseGet(() -> new ListRows.Tasks(0, 0, WorkListQueries.emptyWork().due()));
  }

  /** Reads a list, once the cases that time alone has changed are projected again. */
  private <T> Optional<T> current(TenantUser user, Function<RequestContext, T> list) {
    return queries.read(
        user,
        request -> {
          request.listings().refreshExpired();
          return list.apply(request);
        });
  }

  /**
   * Returns the tasks that {@link #work(TenantUser, boolean, int)} leaves out. Its list of
   * everyone's work has only deadlines, so a task with the business unit's target is among them.
   */
  public List<ListedTask> tasksWithoutDeadline(TenantUser user, boolean mineOnly) {
    return queries
        .read(
            user,
            request -> {
              TaskQuery tasks = TaskQuery.checked(request);
              return Stream.concat(
                      mineOnly ? Stream.<ListedTask>empty() : tasks.targeted().stream(),
                      tasks.undated(mineOnly, MAX_UNDATED).rows().stream())
                  .limit(MAX_UNDATED)
                  .toList();
            })
        .orElse(List.of());
  }

  /** Returns the first {@link #MAX_UNDATED} tasks without a due date, oldest case first. */
  public List<ListedTask> undatedTasks(TenantUser user, boolean mineOnly) {
    return current(
            user, request -> TaskQuery.checked(request).undated(mineOnly, MAX_UNDATED).rows())
        .orElse(List.of());
  }

  /** Returns the open tasks for one step of a review type, in the cases that the user can see. */
  public List<ListedTask> tasksAtStep(TenantUser user, String reviewType, String step) {
    return queries
        .read(user, request -> TaskQuery.of(request).atStep(reviewType, step, ListRows.COUNT_CAP))
        .orElse(List.of());
  }

  /** What these owe now in any case, by the codes of owners; the soonest first. */
  public List<ListedTask> owedBy(TenantUser user, Set<String> owners) {
    return queries
        .read(user, request -> new WorkListQueries(request).owedBy(owners))
        .orElse(List.of());
  }

  /** What is due and has nobody to do it, the soonest first. */
  public List<ListedTask> unassignedWork(TenantUser user) {
    return queries.read(user, request -> new UnassignedWorkQuery(request).due()).orElse(List.of());
  }

  /**
   * Returns the seats and deadlines that are left without a holder by the end of some appointments.
   *
   * @param day the first day without them
   */
  public ListRows.LeftVacant leftVacantBy(
      TenantUser user, List<Appointment> ending, LocalDate day) {
    return queries
        .read(user, request -> new UnassignedWorkQuery(request).leftVacantBy(ending, day))
        .orElseGet(() -> new ListRows.LeftVacant(List.of(), List.of()));
  }

  /** The same for the cases that no one in the business unit could then open. */
  public ClosedToUnit closedToUnitBy(TenantUser user, List<Appointment> ending, LocalDate day) {
    return queries
        .read(user, request -> ClosedToUnit.by(request, ending, day))
        .orElse(ClosedToUnit.NONE);
  }

  /**
   * Returns the cases, among those the caller can access, whose subject appears to be the person
   * named in the facts.
   */
  public List<ListRows.CaseRow> referredBefore(TenantUser user, Facts facts) {
    return referredBefore(user, facts, List.of());
  }

  /** Also finds the cases that share a relative, or in which the subject is a relative. */
  public List<ListRows.CaseRow> referredBefore(
      TenantUser user, Facts facts, List<Map<String, Value>> relatives) {
    return new CaseSearch(queries, attachments, user)
        .about(
            CaseSubject.of(facts),
            relatives.stream().map(details -> new FamilyMember("", details).identity()).toList());
  }

  /** Looks cases up by reference or, failing that, searches names and text. */
  public SearchResults search(TenantUser user, String text, int page) {
    return current(user, request -> new WorkListQueries(request).lookUp(text, page))
        .orElseGet(() -> Optional.of(WorkListQueries.noCases()))
        .map(
            rows ->
                rows.total() == 0 && !text.isBlank()
                    ? SearchResults.noMatch(rows)
                    : SearchResults.listing(
                        text.isBlank()
                            ? rows
                            : new CaseSearch(queries, attachments, user).withKeptCase(rows)))
        .orElseGet(() -> new CaseSearch(queries, attachments, user).search(text, page));
  }

  /** A page of the unfiltered case list, with the user whom it is for. */
  public record CaseListView(Caller caller, ListRows.Page<ListRows.CaseRow> cases) {}

  /**
   * Returns a page of the user's cases, with a total that may be capped. Empty if they have no
   * role.
   */
  public Optional<CaseListView> browse(TenantUser user, int page) {
    return current(
        user,
        request -> new CaseListView(request.caller(), new WorkListQueries(request).browse(page)));
  }

  /** The cases that {@link #search} finds. */
  public ListRows.Page<ListRows.CaseRow> find(TenantUser user, String text, int page) {
    return search(user, text, page).cases();
  }

  /** Returns the cases whose reference starts with the text, newest first. */
  public ListRows.Page<ListRows.CaseRow> cases(TenantUser user, String text, int page) {
    return current(user, request -> new WorkListQueries(request).cases(text, page))
        .orElseGet(WorkListQueries::noCases);
  }

  /** Returns the cases that match a filter, newest first. */
  public ListRows.Page<ListRows.CaseRow> cases(TenantUser user, CaseListFilter filter, int page) {
    return current(
            user,
            request -> new FilteredCaseQuery(new WorkListQueries(request)).page("", filter, page))
        .orElseGet(WorkListQueries::noCases);
  }

  /** Returns the cases that match a filter, sorted across all pages. */
  public ListRows.Page<ListRows.CaseRow> cases(
      TenantUser user, CaseListFilter filter, CaseOrder order, int page) {
    return order == CaseOrder.ADDED
        ? cases(user, filter, page)
        : current(
                user,
                request ->
                    new FilteredCaseQuery(new WorkListQueries(request)).sorted(filter, order, page))
            .orElseGet(WorkListQueries::noCases);
  }

  /** Returns a page of the cases that match a filter, together with the cursor. */
  public ListRows.WithCursor<ListRows.Page<ListRows.CaseRow>> casesWithCursor(
      TenantUser user, String text, CaseListFilter filter, int page) {
    return current(
            user, request -> new WorkListQueries(request).casesWithCursor(text, filter, page))
        .orElseGet(() -> new ListRows.WithCursor<>(WorkListQueries.noCases(), "0", false));
  }

  /**
   * Returns the cases that changed since a cursor was issued. No change is missed: concurrent
   * writes are returned with the next cursor.
   */
  public ListRows.WithCursor<List<ListRows.CaseRow>> changed(TenantUser user, ChangeCursor since) {
    if (queries.resolveCaller(user).isPresent()) {
      current(user, RequestContext::caller); // what time has changed needs a number too
      boolean more = true;
      while (more) {
        more = queries.inTransactionWithRetry(tx -> tx.changes().assignNumbers(user.partnership()));
      }
    }
    return queries
        .read(user, request -> new WorkListQueries(request).changed(since))
        .orElseGet(() -> new ListRows.WithCursor<>(List.of(), "0", false));
  }

  /**
   * Exports cases as a spreadsheet.
   *
   * @param text the prefix of the case references; empty matches all
   * @param found the references of cases found by another search; empty means all
   */
  public SpreadsheetDownload casesFile(
      TenantUser user, String text, CaseListFilter filter, List<String> found) {
    SpreadsheetDownload file =
        new SpreadsheetDownload(
            "cases-" + today(), new CaseListExport(queries, user, text, filter, found));
    return describe(
        file,
        user,
        framework ->
            found.isEmpty()
                ? filter.labels(framework, !text.isBlank())
                : CaseListFilter.NONE.labels(framework, true));
  }

  /** Exports deadlines as a spreadsheet, both in cases and outside them. */
  public SpreadsheetDownload dueFile(TenantUser user, ListRows.WorkFilter which) {
    SpreadsheetDownload file =
        new SpreadsheetDownload("deadlines-" + today(), new DeadlineExport(queries, user, which));
    return describe(file, user, framework -> which.labels());
  }

  private SpreadsheetDownload describe(
      SpreadsheetDownload file, TenantUser user, Function<Framework, List<String>> filters) {
    return queries
        .read(user, RequestContext::framework)
        .map(framework -> file.describedAs(framework.name(), filters.apply(framework)))
        .orElse(file);
  }

  private LocalDate today() {
    return LondonTime.dayOf(queries.now());
  }

  /** Returns the meetings of the past month and the coming year. */
  public List<ListRows.MeetingRow> meetings(TenantUser user) {
    return queries.read(user, request -> new WorkListQueries(request).meetings()).orElse(List.of());
  }

  /** The {@link #meetings} with their reader, and whether that person may book one. */
  public record MeetingList(Caller caller, List<ListRows.MeetingRow> meetings, boolean canBook) {}

  /** Reads what the page of meetings shows, in one transaction. */
  public Optional<MeetingList> meetingList(TenantUser user) {
    return queries.read(
        user,
        request ->
            new MeetingList(
                request.caller(),
                new WorkListQueries(request).meetings(),
                !MeetingService.bookableBodies(request).isEmpty()));
  }
}
