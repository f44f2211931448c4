package org.candour.web.assurance.learning;

import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.learning.CaseLearning;
import org.candour.application.assurance.learning.EarlierLearning;
import org.candour.application.assurance.learning.LearningService;
import org.candour.application.assurance.learning.SharedLearning;
import org.candour.application.common.request.Caller;
import org.candour.domain.pathway.AuditReportTemplate;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormData;

/**
 * What the URL of a learning form names: a form, and what it edits.
 *
 * @param item empty for a new one
 */
public record LearningTarget(
    CaseLearning learning, CaseLearning.OfReview review, String formName, String item) {
  public CaseHeader head() {
    return CaseHeader.of(learning.caseView(), "/actions");
  }

  public String action() {
    return LearningUrls.form(
        caller(), learning.caseView().reference(), review.id(), formName, item);
  }

  public String participantImportUrl() {
    return LearningUrls.participantImport(caller(), learning.caseView().reference(), review.id());
  }

  public boolean isFromReport() {
    return formName.equals(FindingForm.FROM_REPORT)
        && learning
            .caseView()
            .assessment()
            .matter()
            .flatMap(matter -> AuditReportTemplate.of(matter.type()))
            .isPresent();
  }

  public String backUrl() {
    return urlAfter(FormData.empty());
  }

  /** Returns the page that shows what the form has saved. */
  String urlAfter(FormData data) {
    String reference = learning.caseView().reference();
    return isFromReport()
        ? CaseHeader.url(caller(), reference)
            + "/audit/report/sections/"
            + FindingForm.reportSection(data)
        : LearningUrls.tab(caller(), reference);
  }

  Caller caller() {
    return learning.caseView().caller();
  }

  Page layout(String title) {
    return CaseHeader.subpage(learning.caseView(), title);
  }

  /** Returns the item, if it is a finding or recommendation. */
  Optional<CaseLearning.Entry> entry() {
    return review.entries().stream().filter(entry -> entry.item().id().equals(item)).findFirst();
  }

  /** Returns the item, if it is a learning event. */
  Optional<SharedLearning> event() {
    return review.shared().stream()
        .filter(shared -> shared.id().equals(item) && shared.event().isPresent())
        .findFirst();
  }

  /** Finds what came before a text with some themes. */
  Optional<EarlierLearning> earlier(LearningService service, String text, List<String> themes) {
    return service.earlier(
        caller().user(), learning.caseView().reference(), review.id(), text, themes);
  }

  EarlierPanel panel(EarlierLearning earlier) {
    return EarlierPanel.of(earlier, caller(), learning.themes());
  }
}
