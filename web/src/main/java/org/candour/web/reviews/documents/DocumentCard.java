package org.candour.web.reviews.documents;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.documents.DocumentView;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.web.common.Urls;

/**
 * One document of a review, with its status.
 *
 * @param withoutFile what to say if it has no versions
 * @param publicHref its publication on the public page; empty if there is none
 * @param versions the approved version and the latest; for agencies' documents, the latest of each
 * @param comments how far its comments have come; empty if it has not been circulated
 */
public record DocumentCard(
    String name,
    String href,
    String withoutFile,
    String publicHref,
    List<VersionLine> versions,
    String comments) {
  public static DocumentCard of(CaseView view, ReviewStatus review, DocumentView document) {
    List<DocumentView.Version> current =
        document.versions().stream()
            .filter(version -> version.status() != DocumentView.Status.REPLACED)
            .toList();
    return new DocumentCard(
        document.document().name(),
        DocumentUrls.page(view, document.review(), document.document().id()),
        withoutFile(view, review, document),
        document
            .publicRelease()
            .map(
                id -> Urls.of("public", view.caller().user().partnership().value(), "releases", id))
            .orElse(""),
        (current.isEmpty() ? document.latest().stream() : current.stream())
            .map(version -> VersionLine.of(view, version))
            .toList(),
        comments(document));
  }

  /**
   * A reader who is shown only some versions cannot tell from their absence that there are none.
   */
  private static String withoutFile(CaseView view, ReviewStatus review, DocumentView document) {
    boolean mayBeHidden =
        !document.mayManage()
            && !document.document().isPerAgency()
            && (!view.reads(review.review()) || !document.factCheck().checks().isEmpty());
    return mayBeHidden
        ? "No version is shared with you at present."
        : MissingDocument.describe(review, document.document());
  }

  private static String comments(DocumentView document) {
    if (document.rounds().isEmpty()) {
      return "";
    }
    DocumentView.Round latest = document.rounds().get(document.rounds().size() - 1);
    String deadline =
        "Last day for comments: " + LondonTime.format(latest.round().event().closes()) + ".";
    long count = document.comments().stream().filter(comment -> !comment.event().nothing()).count();
    if (count == 0) {
      return deadline;
    }
    String answers =
        document.unanswered() == 0 ? "all answered." : document.unanswered() + " not answered.";
    return deadline + " " + Plural.count(count, "comment") + ", " + answers;
  }
}
