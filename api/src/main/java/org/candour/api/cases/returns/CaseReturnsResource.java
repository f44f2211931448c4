package org.candour.api.cases.returns;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.CaseView;
import org.candour.engine.assessment.AgencyReturn;

/** REST endpoint for the status of every return in a case. */
@Path("partnerships/{partnership}/cases/{reference}/returns")
public class CaseReturnsResource extends AbstractResource {
  @GET
  public CaseReturnsResponse list() {
    return CaseReturnsResponse.of(openCase());
  }

  /** The returns in a case that the caller may know of. */
  public record CaseReturnsResponse(List<AgencyReturnResponse> returns) implements JsonResponse {
    static CaseReturnsResponse of(CaseView view) {
      return new CaseReturnsResponse(
          AgencyReturn.in(view.assessment()).stream()
              .map(found -> AgencyReturnResponse.of(view, found))
              .toList());
    }
  }
}
