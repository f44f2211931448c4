package org.candour.web.cases;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.FamilyPermissions;
import org.candour.application.cases.links.LinkedCase;
import org.candour.application.cases.referral.DuplicateReferral;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.progress.ReviewName;
import org.candour.web.common.OptionCard;
import org.candour.web.common.challenges.PanelDisagreementLink;

/** View model of the Manage case tab: the administrative tasks that the user may carry out. */
public record ManageCasePage(CaseHeader head, List<OptionCard> options) {

  public static ManageCasePage of(CaseView view) {
    CaseHeader head = CaseHeader.of(view, "/manage");
    String base = head.base();
    String noun = head.identity().noun();
    boolean live =
        view.assessment().closure().isEmpty() && !view.isLimited() && !head.identity().matter();
    List<OptionCard> options = new ArrayList<>();
    if (live) {
      options.add(
          new OptionCard(
              "Change case details",
              "Correct or add to the details given in the referral.",
              base + "/facts"));
    }
    if (live && FamilyPermissions.canChange(view)) {
      options.add(
          new OptionCard(
              "Record a death",
              "Record that a subject has died, or withdraw a death recorded by mistake.",
              base + "/death"));
    }
    view.assessment().reviews().stream()
        .filter(view::canDelay)
        .forEach(review -> options.add(delay(view, review)));
    if (view.canRecordProceedings()) {
      options.add(
          new OptionCard(
              view.contactPause().isPresent()
                  ? "Change or end the pause in contact"
                  : "Pause contact with the family",
              "Record that the police or others have asked you not to approach the family.",
              ContactPauseWarning.url(view)));
      options.add(
          new OptionCard(
              "Update parallel proceedings",
              "Say how a police investigation, inquest or court case now stands.",
              base + "/proceedings"));
    }
    PanelDisagreementLink.of(view)
        .ifPresent(
            link ->
                options.add(
                    new OptionCard(
                        link.text(),
                        "Ask those who made the decision to answer the Panel’s reasons.",
                        link.href())));
    if (view.accessManagement().canManage()) {
      options.add(
          new OptionCard(
              "Who can see this " + noun,
              "Answer access requests, name agency contacts and record conflicts of interest.",
              base + "/access"));
    }
    options.add(
        new OptionCard(
            "Declare a conflict of interest",
            "Withdraw from this " + noun + ". You will no longer be able to open it.",
            base + "/conflict"));
    if (live) {
      options.add(
          new OptionCard(
              "Open another review",
              "Start a different type of review, beside this one or in its place.",
              base + "/reviews/open"));
    }
    if (DuplicateReferral.canJoin(view)) {
      options.add(
          new OptionCard(
              "Add this referral to another case",
              "Use this if the incident already has a case. This duplicate then closes.",
              base + "/join"));
    }
    if (LinkedCase.canUnlink(view)) {
      options.add(
          new OptionCard(
              "Link related cases",
              "Link or unlink a case about the same family, incident or setting.",
              base + "/links"));
    }
    if (view.caller().canErase()) {
      options.add(
          new OptionCard(
              "Retention and legal holds",
              "See when this " + noun + " is due for disposal, or place a legal hold on it.",
              base + "/retention"));
      options.add(
          new OptionCard(
              "Erase stored data",
              "Permanently erase selected personal data from this " + noun + ".",
              base + "/erasure"));
    }
    if (!head.setAside().isEmpty()) {
      options.add(
          new OptionCard(
              "Close this "
                  + noun
                  + (view.assessment().reviews().size() > 1 ? ", or one review" : ""),
              "Use this if it was opened by mistake"
                  + (head.identity().matter() ? "" : " or passed to another area")
                  + ". Its history is kept.",
              head.setAside()));
    }
    return new ManageCasePage(head, options);
  }

  private static OptionCard delay(CaseView view, ReviewStatus review) {
    return new OptionCard(
        (review.delay().isPresent() ? "Change or end the delay" : "Record a delay")
            + (view.assessment().reviews().size() > 1 ? ": " + ReviewName.of(review) : ""),
        "Say what is holding up the review, such as a trial or an inquest.",
        DelayCard.url(view, review.review()));
  }
}
