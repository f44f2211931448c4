package org.candour.api.common.view;

import java.util.List;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Finding;

/** The result of a criteria test, with its sub-conditions. */
public record FindingResponse(String says, Answer answer, List<FindingResponse> parts) {
  public static FindingResponse of(Finding finding) {
    return new FindingResponse(
        finding.says(),
        finding.answer(),
        finding.parts().stream().map(FindingResponse::of).toList());
  }
}
