package org.candour.web.cases;

import org.candour.domain.journal.CommentEvent;
import org.candour.web.common.Urls;

/** The URLs of a review's pages that tasks lead to, below the URL of its case. */
public final class ReviewUrls {
  private ReviewUrls() {}

  public static String report(String caseUrl, String review) {
    return caseUrl + Urls.of("reviews", review, "report");
  }

  /** Returns the page of a document, on which its drafts are commented on. */
  public static String document(String caseUrl, String review, String document) {
    return document.equals(CommentEvent.REPORT)
        ? report(caseUrl, review) + "/comments"
        : caseUrl + Urls.of("reviews", review, "documents", document);
  }

  /** Returns the publication page with one release's form open, since a case can have several. */
  public static String publication(String caseUrl, String review, String step) {
    return caseUrl + "/publication?open=" + Urls.encode(review + "/" + step);
  }
}
