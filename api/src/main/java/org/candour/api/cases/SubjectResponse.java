package org.candour.api.cases;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.SubjectView;
import org.candour.domain.criteria.Facts;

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
  /** Lists them in the order they were entered, with the facts that the rules read. */
  public static List<SubjectResponse> all(CaseView view) {
    return SubjectView.all(view).stream()
        .sorted(Comparator.comparing(subject -> view.family().members().indexOf(subject.member())))
        .map(subject -> of(subject, view))
        .toList();
  }

  private static SubjectResponse of(SubjectView subject, CaseView view) {
    Facts facts =
        view.assessment().facts().bySubject().getOrDefault(subject.member().id(), Facts.none());
    return new SubjectResponse(
        subject.member().id(),
        subject.member().displayName(),
        subject.harm(),
        FactResponse.all(view.framework(), facts),
        view.assessment().reviews().stream()
            .flatMap(
                review ->
                    new SubjectView(subject.member(), facts, subject.name()).tests(review).stream())
            .map(ReviewResponse.TestResponse::of)
            .toList(),
        subject.duties(view).stream().map(duty -> duty.step().id()).toList());
  }
}
