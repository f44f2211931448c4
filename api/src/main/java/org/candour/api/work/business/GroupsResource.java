package org.candour.api.work.business;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.work.business.OpenBusinessService;

/** REST endpoint for each group's open work and records. */
@Path("partnerships/{partnership}/groups")
@RequestScoped
public class GroupsResource extends AbstractResource {
  @Inject OpenBusinessService businessService;

  @GET
  @Produces(MediaType.APPLICATION_JSON)
  public GroupsResponse list() {
    return GroupsResponse.of(
        businessService.open(user()).orElseThrow(ProblemException::notFound),
        businessService.startable(user()));
  }

  @GET
  @Path("{body}")
  @Produces(MediaType.APPLICATION_JSON)
  public GroupRecordsResponse records(@PathParam("body") String group) {
    return GroupRecordsResponse.of(
        businessService.records(user(), group).orElseThrow(ProblemException::notFound));
  }
}
