package org.candour.api.work.worklist;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.candour.api.common.filter.ApiCallerResolver;
import org.candour.api.common.filter.QueryParams;
import org.candour.application.Casework;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ListRows;
import org.jspecify.annotations.Nullable;

/** REST endpoint for the caller's work list. */
@Path("partnerships/{partnership}/work")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class WorkListResource {
  @Inject ApiCallerResolver callers;
  @Inject Casework casework;

  /**
   * Returns the tasks due, soonest first. With {@code mineParam}, returns only the caller's own.
   */
  @GET
  public WorkListResponse work(
      @PathParam("partnership") String partnership,
      @QueryParam("mine") @Nullable String mineParam,
      @QueryParam("capped") @Nullable String capped,
      @QueryParam("page") @Nullable String page) {
    boolean mineOnly = QueryParams.flag("mine", mineParam);
    boolean isCapped = QueryParams.flag("capped", capped);
    TenantUser user = callers.caller(partnership).who();
    int number = QueryParams.page(page);
    List<ListRows.OpenTask> undated =
        number == 1 ? casework.lists().undatedTasks(user, mineOnly) : List.of();
    return isCapped
        ? WorkListResponse.capped(casework.lists().workCapped(user, mineOnly, number), undated)
        : WorkListResponse.of(casework.lists().work(user, mineOnly, number), undated);
  }
}
