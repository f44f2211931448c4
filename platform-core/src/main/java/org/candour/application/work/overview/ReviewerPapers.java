package org.candour.application.work.overview;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.BusinessUnitContact;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.questions.CaseQuestions;
import org.candour.application.common.request.RequestContext;
import org.candour.application.reviews.documents.DocumentService;
import org.candour.application.reviews.documents.DocumentView;
import org.candour.application.reviews.documents.DocumentsView;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.documents.FactCheckSummary;
import org.candour.engine.documents.FactChecks;
import org.candour.engine.documents.ReviewDocuments;

/**
 * What a reviewer's overview needs besides the case.
 *
 * @param drafts each document that they have written, in the order of the policy
 * @param contact whom they can ring in the business unit
 */
public record ReviewerPapers(
    DocumentsView documents,
    List<Draft> drafts,
    CaseQuestions questions,
    Optional<BusinessUnitContact> contact) {

  /**
   * A document of the reviewer's that has a version.
   *
   * @param namesFound the words that the name check found in its latest version
   * @param hiddenContent what would stop that version from being published
   * @param factCheck empty until a version has been sent to an agency
   */
  public record Draft(
      DocumentView document,
      DocumentView.Version latest,
      List<String> namesFound,
      List<String> hiddenContent,
      Optional<FactCheckSummary> factCheck) {}

  static ReviewerPapers read(
      RequestContext request,
      RequestContext.OpenedCase opened,
      CaseView view,
      DocumentService service) {
    DocumentsView documents = DocumentService.read(request, opened, view);
    List<Draft> drafts = new ArrayList<>();
    for (ReviewStatus review : view.assessment().reviews()) {
      documents.of(review.review()).stream()
          .filter(document -> document.mayManage() && document.latest().isPresent())
          .map(
              document ->
                  new Draft(
                      document,
                      document.latest().orElseThrow(),
                      service.ownNamesFound(request, opened, document).orElse(List.of()),
                      DocumentService.hiddenContent(request, document),
                      FactCheckSummary.of(
                          new FactChecks(
                              ReviewDocuments.of(review, view.history()), document.document().id()),
                          request.today())))
          .forEach(drafts::add);
    }
    return new ReviewerPapers(
        documents,
        drafts,
        CaseQuestions.of(opened, view),
        BusinessUnitContact.find(request, Optional.of(opened.caseFile())));
  }

  public List<Draft> draftsOf(String review) {
    return drafts.stream().filter(draft -> draft.document().review().equals(review)).toList();
  }
}
