package org.candour.application.work.home;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.BusinessUnitContact;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.Officer;
import org.candour.application.common.request.Officers;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.DueItem;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.application.work.worklist.MergedTasks;
import org.candour.application.work.worklist.TaskCounts;
import org.candour.application.work.worklist.TaskQuery;
import org.candour.application.work.worklist.TeamTasks;
import org.candour.engine.tasks.Task;

/** Queries for the home page. Results are empty for a user with no role in the partnership. */
public record HomeService(QueryRunner queries) {

  /** Returns the summary that the API serves for the user's role. */
  public Optional<HomeView> view(TenantUser user) {
    return queries.read(user, request -> HomeQuery.of(request).view());
  }

  /**
   * Returns the home page, read in one transaction.
   *
   * @param mailServer whether emails are sent, so that a missing address is a task
   */
  public Optional<HomeToday> today(TenantUser user, boolean mailServer) {
    return today(user, TeamTasks.Whose.MINE, mailServer);
  }

  /** The same, with either of the business unit's lists. Others have only their own. */
  public Optional<HomeToday> today(TenantUser user, TeamTasks.Whose whose, boolean mailServer) {
    return queries.read(
        user, request -> HomeQuery.of(request).page(whose, queries.cache(), mailServer));
  }

  /**
   * A page of Mine or Team.
   *
   * @param officers whose each task is, unless it is everyone's
   */
  public record UnitTasks(OwnTasks tasks, Map<ListedTask, Officer> officers) {}

  /** Returns a page of one of the business unit's lists; empty for anyone outside the unit. */
  public Optional<UnitTasks> unitTasks(
      TenantUser user,
      TeamTasks.Whose whose,
      ListRows.WorkFilter.Due due,
      int page,
      boolean mailServer) {
    return queries.find(
        user,
        request ->
            HomeQuery.of(request)
                .team(queries.cache(), mailServer)
                .map(
                    team -> {
                      MergedTasks tasks = team.list(whose);
                      ListRows.Page<ListedTask> shown = tasks.page(due, page, DueItem.PAGE);
                      Set<String> references =
                          shown.rows().stream()
                              .map(ListedTask::reference)
                              .collect(Collectors.toSet());
                      return new UnitTasks(
                          new OwnTasks(shown, tasks.counts()),
                          team.officersOf(shown.rows(), new Officers(request).leadsOf(references)));
                    }));
  }

  /** A page of a user's tasks, with the counts of them all. */
  public record OwnTasks(ListRows.Page<ListedTask> page, TaskCounts counts) {}

  /** Returns a page of all that a user has to do, whoever leads its case. */
  public Optional<OwnTasks> tasks(
      TenantUser user, ListRows.WorkFilter.Due due, int page, boolean mailServer) {
    return queries.read(
        user,
        request -> {
          MergedTasks tasks = HomeQuery.of(request).ownTasks(queries.cache(), mailServer);
          return new OwnTasks(tasks.page(due, page, DueItem.PAGE), tasks.counts());
        });
  }

  /**
   * Counts the tasks on a user's home page, which for the business unit is Mine. They have none
   * where their role has ended or the partnership is closed, and no refusal is logged there.
   */
  public TaskCounts counts(TenantUser user, boolean mailServer) {
    return queries
        .resolveCaller(user)
        .filter(caller -> !caller.closed())
        .flatMap(
            caller ->
                queries.read(
                    user, request -> HomeQuery.of(request).counts(queries.cache(), mailServer)))
        .orElse(TaskCounts.NONE);
  }

  /** Counts the signed-in account's tasks in each other partnership that has any, one at a time. */
  public List<TaskCounts> elsewhere(TenantUser user, boolean mailServer) {
    return user.account().stream()
        .flatMap(account -> queries.signedIn(account).stream())
        .filter(
            other ->
                !other.partnership().equals(user.partnership())
                    && !SandboxId.isSandbox(other.partnership()))
        .map(other -> counts(other, mailServer))
        .filter(counts -> counts.total() > 0)
        .toList();
  }

  public Optional<MonthAhead> monthAhead(TenantUser user) {
    return queries.read(user, request -> HomeQuery.of(request).monthAhead());
  }

  /**
   * Returns the reference of a case if the user is an agency contact whose only tasks are in it.
   */
  public Optional<String> soleRequest(TenantUser user) {
    return queries.find(user, HomeService::soleRequest);
  }

  private static Optional<String> soleRequest(RequestContext request) {
    if (request.caller().role() != PrimaryRole.AGENCY_CONTACT) {
      return Optional.empty();
    }
    // One request can have several deadlines.
    HomeQuery home = HomeQuery.of(request);
    TaskQuery query = new TaskQuery(request, home.to());
    List<ListedTask> tasks =
        Stream.concat(
                query.ownDated(home.recurring()).first(DueItem.PAGE).stream(),
                query.undated(true, DueItem.PAGE).rows().stream())
            .toList();
    boolean onlySteps = tasks.stream().allMatch(row -> row.isFrom(ListedTask.Source.CASE));
    List<String> references = tasks.stream().map(ListedTask::reference).distinct().toList();
    return onlySteps && references.size() == 1 ? Optional.of(references.get(0)) : Optional.empty();
  }

  /** Returns the user's tasks in a case, and logs the access. */
  public Optional<CaseTaskList> inCase(TenantUser user, String reference) {
    return queries.ofCaseWithOwnTasks(
        user,
        reference,
        ownTasks -> (request, opened) -> Optional.of(CaseTaskList.read(request, opened, ownTasks)));
  }

  /** The same for choosing where to send the user. It logs no access, so do not show any of it. */
  public Optional<CaseTaskList> forRedirect(TenantUser user, String reference) {
    return queries.find(
        user,
        ReadKind.CASE,
        request ->
            request
                .data()
                .caseWithOwnTasks(reference, request.person())
                .flatMap(
                    found ->
                        request
                            .open(found.row())
                            .map(opened -> CaseTaskList.read(request, opened, found.ownTasks()))));
  }

  /** Returns whether the user has a return to send in any case. */
  public boolean owesReturn(TenantUser user) {
    return queries
        .read(user, request -> !TaskQuery.of(request).casesWith(Task.Kind.RETURN).isEmpty())
        .orElse(false);
  }

  /** Returns whom the user can ask about a case that they have access to. */
  public Optional<BusinessUnitContact> contact(TenantUser user, String reference) {
    return queries.find(
        user,
        request ->
            request
                .open(reference)
                .flatMap(
                    opened -> BusinessUnitContact.find(request, Optional.of(opened.caseFile()))));
  }
}
