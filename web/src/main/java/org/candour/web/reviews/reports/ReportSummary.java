package org.candour.web.reviews.reports;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.letters.LetterKind;
import org.candour.application.reviews.reports.ReportView;
import org.candour.domain.journal.Provenance;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.reports.ReportStatus;
import org.candour.engine.reports.SendingRule;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReviewUrls;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/**
 * A link to a review's report with its status, for the pages that lead to it.
 *
 * @param colour the colour of the status tag
 * @param description a sentence on what the report needs
 * @param action the text of a button that opens the report
 * @param attachHref where a report approved elsewhere is attached; empty if none is needed
 */
public record ReportSummary(
    String name,
    String recipient,
    String href,
    String status,
    String colour,
    String description,
    String action,
    boolean signedOff,
    String attachHref,
    List<Link> downloads,
    List<SignedVersionRow> versions) {

  /** Empty if the review has no report that the user may read. */
  public static Optional<ReportSummary> of(CaseView view, ReviewStatus review) {
    return review
        .type()
        .report()
        .filter(template -> ReportView.isAvailable(view, review))
        .map(template -> of(view, review, template));
  }

  /** Returns the report that a step sends, if there is one that the user may read. */
  public static Optional<ReportSummary> sentAt(CaseView view, String review, String step) {
    return view.assessment()
        .review(review)
        .filter(
            found ->
                found.type().report().filter(report -> report.sentAt().contains(step)).isPresent())
        .flatMap(found -> of(view, found));
  }

  private static boolean isUnsent(CaseView view, ReviewStatus review, ReportTemplate template) {
    return review
        .stepsSending(template)
        .anyMatch(
            step ->
                step.state() == StepStatus.State.OPEN
                    || SendingRule.isOwedAgain(review, step, view.history()));
  }

  private static String describe(ReportStatus.State state, String recipient) {
    return "The report for the "
        + recipient
        + switch (state) {
          case DRAFT ->
              " is drafted from the case record. The chair signs it off before it is sent.";
          case AWAITING_SIGN_OFF -> " has been sent to the chair for sign-off.";
          case CHANGES_REQUESTED -> " needs changes before the chair will sign it off.";
          case SIGNED_OFF -> " has been signed off.";
        };
  }

  private static ReportSummary of(CaseView view, ReviewStatus review, ReportTemplate template) {
    String caseUrl = CaseHeader.url(view);
    String href = ReviewUrls.report(caseUrl, review.review());
    String letter =
        caseUrl + Urls.of("reviews", review.review(), "letters", LetterKind.NATIONAL.code());
    ReportStatus status = ReportStatus.of(review.review(), view.history());
    boolean signs = status.awaitedChair().equals(Optional.of(view.caller().user().person()));
    boolean signedOff = status.state() == ReportStatus.State.SIGNED_OFF;
    boolean superseded = signedOff && SendingRule.isSuperseded(review, view.history());
    String reading =
        signedOff
                && !superseded
                && isUnsent(view, review, template)
                && view.caller().canActForOthers()
            ? "Send the report"
            : "Read the report";
    String editing =
        ReportView.awaitsEditingBy(view.caller(), status) ? "Edit the report" : reading;
    boolean sentOutside =
        status.state() == ReportStatus.State.DRAFT && SendingRule.wasSentOutside(review, template);
    boolean attached =
        status.state() == ReportStatus.State.DRAFT && SendingRule.isMet(review, view.history());
    String draft = "Draft";
    String description = describe(status.state(), template.recipient());
    if (attached) {
      draft = "Approved outside Candour";
      description =
          "The approved report is under Packs, letters and files. You do not need to write it here.";
    } else if (superseded) {
      description = "The decision has changed since the report was signed off.";
    } else if (sentOutside) {
      draft = Provenance.LABEL;
      description =
          "The report was sent before this review was added. You can attach a copy to the case.";
    }
    boolean notNeeded =
        status.state() == ReportStatus.State.DRAFT
            && review
                .stepsSending(template)
                .allMatch(step -> step.state() == StepStatus.State.NOT_ASKED);
    return new ReportSummary(
        template.name(),
        template.recipient(),
        href,
        switch (status.state()) {
          case DRAFT -> notNeeded ? "Not needed" : draft;
          case AWAITING_SIGN_OFF -> "Awaiting sign-off";
          case CHANGES_REQUESTED -> "Changes requested";
          case SIGNED_OFF -> superseded ? "Decision changed" : "Signed off";
        },
        switch (status.state()) {
          case DRAFT -> "grey";
          case AWAITING_SIGN_OFF -> "blue";
          case CHANGES_REQUESTED -> "yellow";
          case SIGNED_OFF -> superseded ? "yellow" : "green";
        },
        notNeeded ? whyNotNeeded(view, review, template) : description,
        signs ? "Sign off the report" : editing,
        signedOff,
        attachHref(view, review, template),
        List.of(
            Link.to("Report (Word)", href + "/download/word"),
            Link.to("Report (PDF)", href + "/download/pdf"),
            Link.to("Covering letter (Word)", letter),
            Link.to("Covering letter (PDF)", letter + "?format=pdf")),
        SignedVersionRow.all(view, review, href));
  }

  private static String whyNotNeeded(CaseView view, ReviewStatus review, ReportTemplate template) {
    if (review.isSetAside()) {
      return "This review " + review.closed().orElseThrow().displayText();
    }
    return view.assessment()
        .closure()
        .map(closure -> "This case was " + closure.cause() + ".")
        .orElse(
            "Your policy does not require this case to be reported to the "
                + template.recipient()
                + ".");
  }

  private static String attachHref(CaseView view, ReviewStatus review, ReportTemplate template) {
    if (SendingRule.isMet(review, view.history())) {
      return "";
    }
    return template.sentAt().stream()
        .filter(id -> view.caller().canActForOthers())
        .flatMap(id -> review.step(id).stream())
        .filter(
            step -> step.state() == StepStatus.State.OPEN || step.state() == StepStatus.State.MET)
        .findFirst()
        .map(
            step ->
                String.join(
                    "/", review.review(), step.step().id(), "", ReviewDocument.OUTSIDE_REPORT))
        .map(target -> CaseHeader.url(view) + "/files?to=" + target + "#attach")
        .orElse("");
  }
}
