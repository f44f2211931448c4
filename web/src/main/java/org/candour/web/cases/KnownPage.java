package org.candour.web.cases;

import java.util.List;
import org.candour.casework.cases.CaseView;
import org.candour.form.Field;
import org.candour.web.form.Line;

/**
 * View model of a case's known facts and the results of its reviews' tests.
 *
 * @param change the URL for updating the facts; empty if they cannot be changed
 */
public record KnownPage(CaseHead head, List<Line> facts, String change, List<Tested> reviews) {
  /** The test results of one review. */
  public record Tested(String type, List<TestView> tests) {}

  static KnownPage of(CaseView view) {
    CaseHead head = CaseHead.of(view, "/known");
    // The recorded facts, in the framework's order.
    List<Field> said =
        view.framework().facts().values().stream()
            .filter(field -> view.assessment().facts().said(field.id()).isPresent())
            .toList();
    return new KnownPage(
        head,
        Line.of(said, view.assessment().facts().values()),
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
