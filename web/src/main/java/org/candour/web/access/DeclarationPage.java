package org.candour.web.access;

import java.util.List;
import java.util.UUID;
import org.candour.application.cases.CaseView;
import org.candour.application.request.Caller;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.ReasonView;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;

/**
 * View model of the declarations required before a case is shown.
 *
 * @param reviews each review's type and referring agency, which is enough for the user to recognise
 *     a conflict of interest
 */
public record DeclarationPage(
    String caseTitle,
    List<String> reviews,
    String action,
    String conflict,
    List<Item> declarations,
    String error,
    String key,
    ErrorSummary wrong) {
  /** One declaration. */
  public record Item(String id, String says, ReasonView rule) {}

  static DeclarationPage of(CaseView view, Caller caller, List<FieldError> wrong) {
    String address = CaseHeader.url(caller, view.reference());
    return new DeclarationPage(
        CaseHeader.name(view),
        view.assessment().reviews().stream().map(r -> review(r, view)).toList(),
        address + "/declare",
        address + "/conflict",
        view.toDeclare().stream()
            .map(d -> new Item(d.id(), d.name(), ReasonView.of(d.rule())))
            .toList(),
        FieldError.messageFor("declarations", wrong),
        UUID.randomUUID().toString(),
        ErrorSummary.of(wrong));
  }

  private static String review(ReviewStatus review, CaseView view) {
    return review.type().name()
        + ", referred "
        + review.opened().words()
        + " by "
        + view.framework().register().agencyName(review.agency());
  }
}
