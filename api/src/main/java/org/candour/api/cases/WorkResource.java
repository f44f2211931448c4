package org.candour.api.cases;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.edge.ApiCallers;
import org.candour.api.edge.Params;
import org.candour.casework.Casework;
import org.candour.casework.command.Who;
import org.jspecify.annotations.Nullable;

/** REST endpoint for the caller's work list. */
@Path("partnerships/{partnership}/work")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class WorkResource {
  @Inject ApiCallers callers;
  @Inject Casework casework;

  /** Returns the tasks due, soonest first. With {@code mine}, returns only the caller's own. */
  @GET
  public WorkBody work(
      @PathParam("partnership") String partnership,
      @QueryParam("mine") @Nullable String mine,
      @QueryParam("capped") @Nullable String capped,
      @QueryParam("page") @Nullable String page) {
    boolean mineOnly = Params.yes("mine", mine);
    boolean stops = Params.yes("capped", capped);
    Who who = callers.caller(partnership).who();
    int number = Params.page(page);
    return stops
        ? WorkBody.capped(casework.lists().workCapped(who, mineOnly, number))
        : WorkBody.of(casework.lists().work(who, mineOnly, number));
  }
}
