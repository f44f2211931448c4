package org.candour.api.work.business;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import org.candour.api.common.filter.AbstractResource;
import org.candour.application.work.business.OpenBusinessService;

/** REST endpoint for each group's open work and records. */
@Path("partnerships/{partnership}/groups")
public class GroupsResource extends AbstractResource {
  @Inject OpenBusinessService businessService;

  @GET
  public GroupsResponse list() {
    return GroupsResponse.of(
        found(businessService.open(user())), businessService.startable(user()));
  }

  @GET
  @Path("{body}")
  public GroupRecordsResponse records(@PathParam("body") String group) {
    return GroupRecordsResponse.of(found(businessService.records(user(), group)));
  }
}
