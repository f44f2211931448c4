package org.candour.api.cases;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.SubjectView;

/**
 * One subject of a case, with the rules as they apply to them.
 *
 * @param duties the ids of the outstanding steps that are about them, if there are several subjects
 */
public record SubjectResponse(
    String member,
    String name,
    Optional<String> harm,
    List<FactResponse> facts,
    List<ReviewResponse.TestResponse> tests,
    List<String> duties) {
  public static List<SubjectResponse> all(CaseView view) {
    return SubjectView.all(view).stream().map(subject -> of(subject, view)).toList();
  }

  private static SubjectResponse of(SubjectView subject, CaseView view) {
    return new SubjectResponse(
        subject.member().id(),
        subject.name(),
        subject.harm(),
        FactResponse.all(view.framework(), subject.facts()),
        view.assessment().reviews().stream()
            .flatMap(review -> subject.tests(review).stream())
            .map(ReviewResponse.TestResponse::of)
            .toList(),
        subject.duties(view).stream().map(duty -> duty.step().id()).toList());
  }
}
