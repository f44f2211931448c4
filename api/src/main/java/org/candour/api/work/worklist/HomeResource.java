package org.candour.api.work.worklist;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.QueryParams;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.common.lists.ListRows;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.work.home.HomeService;
import org.jspecify.annotations.Nullable;

/** REST endpoint for the caller's home page. */
@Path("partnerships/{partnership}/home")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class HomeResource extends AbstractResource {
  @Inject HomeService homeService;
  @Inject EmailAvailability email;

  /** Returns the caller's role, first tasks, most urgent reviews and meetings ahead. */
  @GET
  public HomeResponse home() {
    return homeService.view(user()).map(HomeResponse::of).orElseThrow(ProblemException::notFound);
  }

  /** Returns the caller's tasks of every kind, earliest due first. */
  @GET
  @Path("tasks")
  public OwnTasksResponse tasks(@QueryParam("page") @Nullable String page) {
    return homeService
        .tasks(user(), ListRows.WorkFilter.Due.ALL, QueryParams.page(page), email.hasServer())
        .map(OwnTasksResponse::of)
        .orElseThrow(ProblemException::notFound);
  }
}
