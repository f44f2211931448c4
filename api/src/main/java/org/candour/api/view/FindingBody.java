package org.candour.api.view;

import java.util.List;
import org.candour.criteria.Answer;
import org.candour.criteria.Finding;

/** The result of a criteria test, with its sub-conditions. */
public record FindingBody(String says, Answer answer, List<FindingBody> parts) {
  public static FindingBody of(Finding finding) {
    return new FindingBody(
        finding.says(), finding.answer(), finding.parts().stream().map(FindingBody::of).toList());
  }
}
