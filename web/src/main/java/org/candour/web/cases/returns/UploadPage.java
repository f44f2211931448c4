package org.candour.web.cases.returns;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.ReturnView;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.UploadedReturn;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReturnUrls;
import org.candour.web.common.Urls;

/**
 * View model of the page that asks for a return's file, and the frame of the page that checks it.
 *
 * @param head the case's banner, for the business unit; none for the agency's own people
 * @param received what to do instead; empty while the return is awaited
 * @param unsaved what was entered on a check page that could not be saved
 */
public record UploadPage(
    List<CaseHeader> head,
    String reference,
    String agency,
    String action,
    String wordFormUrl,
    String back,
    String received,
    List<UnsavedAnswer> unsaved) {

  static UploadPage of(ReturnView view) {
    return of(view, List.of());
  }

  static UploadPage of(ReturnView view, List<UnsavedAnswer> unsaved) {
    CaseView inCase = view.inCase();
    AgencyReturn of = view.agencyReturn();
    return new UploadPage(
        view.isOnBehalf() ? List.of(CaseHeader.of(inCase, ReturnUrls.TAB)) : List.of(),
        inCase.reference(),
        view.agencyName(),
        ReturnUrls.upload(inCase, of),
        ReturnUrls.wordForm(inCase, of),
        view.isOnBehalf() ? ReturnUrls.of(inCase, of) : ReturnUrls.form(inCase, of),
        UploadedReturn.checkAwaited(of).flatMap(Reason::remedy).orElse(""),
        unsaved);
  }

  public boolean isOnBehalf() {
    return !head.isEmpty();
  }

  String checkUrl(String token) {
    return action + "/check?upload=" + Urls.encode(token);
  }
}
