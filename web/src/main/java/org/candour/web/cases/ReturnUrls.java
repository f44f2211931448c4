package org.candour.web.cases;

import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.ReturnRights;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.common.Urls;

/** URLs of the pages for requesting and tracking returns. */
public final class ReturnUrls {
  /** The path of the Returns tab, below the case's URL. */
  public static final String TAB = "/returns";

  private ReturnUrls() {}

  public static String tab(CaseView view) {
    return CaseHeader.url(view) + TAB;
  }

  /** Returns the address of one agency's return, below which its other pages lie. */
  public static String of(CaseView view, AgencyReturn of) {
    return tab(view) + Urls.of(of.review().review(), of.duty().id(), of.agency());
  }

  /** Returns the URL of the page on which an agency writes its return. */
  public static String form(CaseView view, AgencyReturn of) {
    return step(view, of) + Urls.of("return", of.agency());
  }

  /**
   * Returns the page on which the reader withdraws or corrects a return, if it is their agency's.
   */
  public static Optional<String> own(CaseView view, AgencyReturn of) {
    boolean hasPage =
        of.step().state() == StepStatus.State.MET || of.step().state() == StepStatus.State.OPEN;
    return hasPage && new ReturnRights(view.caller(), of).canPropose()
        ? Optional.of(form(view, of))
        : Optional.empty();
  }

  /** Returns the URL of the form that puts a question to agencies. */
  public static String ask(CaseView view) {
    return CaseHeader.url(view) + "/questions";
  }

  /** Returns the URL of the form that asks agencies to search again. */
  public static String searchAgain(CaseView view) {
    return ask(view) + "?search=yes";
  }

  /** Returns the URL of the page on which a question is read and answered. */
  public static String question(CaseView view, long id) {
    return ask(view) + "/" + id;
  }

  public static String upload(CaseView view, AgencyReturn of) {
    return of(view, of) + "/upload";
  }

  public static String wordForm(CaseView view, AgencyReturn of) {
    return of(view, of) + "/form";
  }

  public static String letter(CaseView view, AgencyReturn of) {
    return of(view, of) + "/letter";
  }

  /** Returns the URL at which the business unit records a reply that is not a return. */
  public static String record(CaseView view, AgencyReturn of) {
    return step(view, of) + "/do?agency=" + Urls.encode(of.agency());
  }

  private static String step(CaseView view, AgencyReturn of) {
    return CaseHeader.stepsUrl(CaseHeader.url(view), of.review().review())
        + Urls.of(of.duty().id());
  }

  /** Returns the URL of the request form, to which chases are also posted. */
  public static String request(CaseView view, String review) {
    return CaseHeader.url(view) + Urls.of("reviews", review, "agencies");
  }

  public static String request(CaseView view, String review, String step) {
    return request(view, review) + "?step=" + Urls.encode(step);
  }
}
