package org.candour.api.cases.returns;

import java.util.List;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.CaseView;
import org.candour.engine.assessment.AgencyReturn;

/** The returns in a case that the caller may know of. */
public record CaseReturnsResponse(List<AgencyReturnResponse> returns) implements JsonResponse {
  static CaseReturnsResponse of(CaseView view) {
    return new CaseReturnsResponse(
        AgencyReturn.in(view.assessment()).stream()
            .map(found -> AgencyReturnResponse.of(view, found))
            .toList());
  }
}
