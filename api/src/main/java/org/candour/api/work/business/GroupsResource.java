package org.candour.api.work.business;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.util.List;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.work.business.GroupRecords;
import org.candour.application.work.business.OpenBusinessService;
import org.candour.application.work.business.OpenItem;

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

  /** All the records of one group that the caller can open. */
  public record GroupRecordsResponse(
      GroupsResponse.Group group,
      List<String> registers,
      List<GroupsResponse.Meeting> minutes,
      List<String> duties)
      implements JsonResponse {
    static GroupRecordsResponse of(GroupRecords records) {
      return new GroupRecordsResponse(
          GroupsResponse.Group.of(records.work()),
          records.registers().stream().map(register -> register.type().id()).toList(),
          records.minutes().stream().map(GroupsResponse.Meeting::of).toList(),
          records.duties().stream().map(OpenItem::id).toList());
    }
  }
}
