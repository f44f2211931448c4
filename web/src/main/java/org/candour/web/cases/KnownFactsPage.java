package org.candour.web.cases;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.domain.form.Field;
import org.candour.web.common.form.AnswerLine;

/**
 * View model of a case's known facts and the results of its reviews' tests.
 *
 * @param change the URL for updating the facts; empty if they cannot be changed
 */
public record KnownFactsPage(
    CaseHeader head, List<AnswerLine> facts, String change, List<Tested> reviews) {
  /** The test results of one review. */
  public record Tested(String type, List<TestView> tests) {}

  public static KnownFactsPage of(CaseView view) {
    CaseHeader head = CaseHeader.of(view, "/known");
    // The recorded facts, in the framework's order.
    List<Field> fields =
        view.framework().facts().values().stream()
            .filter(field -> view.assessment().facts().recordedValue(field.id()).isPresent())
            .toList();
    return new KnownFactsPage(
        head,
        AnswerLine.of(fields, view.assessment().facts().values()),
        view.assessment().mistake().isEmpty() && !view.isLimited() ? head.base() + "/facts" : "",
        view.assessment().reviews().stream()
            .filter(review -> !review.tests().isEmpty())
            .map(
                review ->
                    new Tested(
                        review.type().name(), review.tests().stream().map(TestView::of).toList()))
            .toList());
  }
}
