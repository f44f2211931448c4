package org.candour.api.work.worklist;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import java.util.List;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.QueryParams;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.work.worklist.ListService;
import org.jspecify.annotations.Nullable;

/** REST endpoint for the caller's work list. */
@Path("partnerships/{partnership}/work")
public class WorkListResource extends AbstractResource {
  @Inject ListService listService;

  /**
   * Returns the tasks due, soonest first. With {@code mineParam}, returns only the caller's own.
   */
  @GET
  public WorkListResponse work(
      @QueryParam("mine") @Nullable String mineParam,
      @QueryParam("capped") @Nullable String capped,
      @QueryParam("page") @Nullable String page) {
    boolean mineOnly = QueryParams.flag("mine", mineParam);
    boolean isCapped = QueryParams.flag("capped", capped);
    TenantUser user = caller().user();
    int number = QueryParams.page(page);

    List<ListedTask> undated =
        number == 1 ? listService.tasksWithoutDeadline(user, mineOnly) : List.of();
    return isCapped
        ? WorkListResponse.capped(listService.workCapped(user, mineOnly, number), undated)
        : WorkListResponse.of(listService.work(user, mineOnly, number), undated);
  }
}
