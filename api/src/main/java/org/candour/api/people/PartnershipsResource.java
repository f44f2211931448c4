package org.candour.api.people;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.common.lists.ListRows;

/** REST endpoint listing the partnerships in which the caller has a role. */
@Path("partnerships")
public class PartnershipsResource extends AbstractResource {

  /** Lists them in name order. */
  @GET
  public Partnerships list() {
    return new Partnerships(partnershipService.of(account()));
  }

  public record Partnerships(List<ListRows.Membership> partnerships) implements JsonResponse {}
}
