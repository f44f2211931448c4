package org.candour.api.work.worklist;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.cases.CaseSearchResponse;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.TenantUser;
import org.candour.application.work.worklist.ListService;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;

/** REST endpoint for case search. Uses POST to keep names out of URLs. */
@Path("partnerships/{partnership}/find")
public class CaseSearchResource extends AbstractResource {
  @Inject ListService listService;

  /** One page of the cases and meetings that match a reference, name or word. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @RateLimited(RateLimit.COMPARISON)
  public CaseSearchResponse find(JsonRequest json) {
    TenantUser user = caller().user();
    String text = json.text("text");
    int page = json.optionalNumber("page").orElse(1);
    json.validate();
    return CaseSearchResponse.of(listService.search(user, text, page));
  }
}
