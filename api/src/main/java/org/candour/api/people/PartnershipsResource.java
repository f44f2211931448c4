package org.candour.api.people;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.people.partnerships.PartnershipService;

/** REST endpoint listing the partnerships in which the caller has a role. */
@Path("partnerships")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class PartnershipsResource extends AbstractResource {
  @Inject PartnershipService partnershipService;

  /** Lists them in name order. */
  @GET
  public Partnerships list() {
    return new Partnerships(
        partnershipService.of(account()).stream()
            .map(m -> new Partnership(m.partnership(), m.name()))
            .toList());
  }

  public record Partnerships(List<Partnership> partnerships) implements JsonResponse {}

  public record Partnership(String partnership, String name) {}
}
