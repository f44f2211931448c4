package org.candour.application.work.home;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ListRows;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.DueItem;
import org.candour.application.work.worklist.TaskQuery;
import org.candour.engine.tasks.Task;

/** Queries for the home page. Results are empty for a user with no role in the partnership. */
public record HomeService(QueryRunner queries) {

  /** Returns the home page for the user's role. */
  public Optional<HomeView> view(TenantUser user) {
    return queries.read(user, request -> HomeQuery.of(request).view());
  }

  /** The home page with everything that needs the user's attention. */
  public record WithAttention(HomeView view, Attention attention) {}

  /** Returns the whole home page, read in one transaction. */
  public Optional<WithAttention> viewWithAttention(TenantUser user) {
    return queries.read(
        user,
        request -> {
          HomeQuery home = HomeQuery.of(request);
          return new WithAttention(
              home.view(), Attention.of(request, queries.cache(), home.withRows()));
        });
  }

  /**
   * Returns the reference of a case if the user is an agency contact whose only tasks are in it.
   */
  public Optional<String> soleRequest(TenantUser user) {
    return queries.read(user, HomeService::soleRequest).flatMap(reference -> reference);
  }

  private static Optional<String> soleRequest(RequestContext request) {
    if (request.caller().role() != PrimaryRole.AGENCY_CONTACT) {
      return Optional.empty();
    }
    // One request can have several deadlines.
    HomeView.Tasks tasks = HomeQuery.of(request).tasks(DueItem.PAGE);
    boolean onlySteps =
        tasks.dated().stream()
            .allMatch(
                row ->
                    row.task().filter(task -> task.kind() == ListRows.Task.Kind.STEP).isPresent());
    List<String> references =
        Stream.concat(
                tasks.dated().stream().map(ListRows.WorkRow::reference),
                tasks.undated().stream().map(ListRows.OpenTask::reference))
            .distinct()
            .toList();
    return onlySteps && references.size() == 1 ? Optional.of(references.get(0)) : Optional.empty();
  }

  /** Returns whether the user has a return to send in any case. */
  public boolean owesReturn(TenantUser user) {
    return queries
        .read(user, request -> !TaskQuery.of(request).casesWith(Task.Kind.RETURN).isEmpty())
        .orElse(false);
  }

  /** Returns whom the user can ask about a case that they have access to. */
  public Optional<BusinessUnitContact> contact(TenantUser user, String reference) {
    return queries
        .read(
            user,
            request ->
                request
                    .open(reference)
                    .flatMap(
                        opened ->
                            BusinessUnitContact.find(request, Optional.of(opened.caseFile()))))
        .flatMap(contact -> contact);
  }
}
