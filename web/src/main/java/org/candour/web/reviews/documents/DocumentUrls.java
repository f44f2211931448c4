package org.candour.web.reviews.documents;

import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.application.reviews.documents.DocumentTemplate;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.documents.DocumentVersion;
import org.candour.engine.progress.ReviewName;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReviewUrls;
import org.candour.web.common.Urls;

/** The URLs of a review's documents and of the policy's templates. */
public final class DocumentUrls {
  private DocumentUrls() {}

  /** Returns the page of one document. */
  public static String page(CaseView view, String review, String document) {
    return ReviewUrls.document(CaseHeader.url(view), review, document);
  }

  public static String download(CaseView view, DocumentVersion version) {
    return CaseHeader.url(view) + Urls.of("files", version.file().id());
  }

  public static String templates(Caller caller) {
    return Urls.inPartnership(caller, "document-templates");
  }

  /** Returns the template of the framework version that a review uses; empty if it has none. */
  static String template(Caller caller, ReviewStatus review, ReviewDocument document) {
    return document.rules().template().isEmpty()
        ? ""
        : templates(caller)
            + Urls.of(review.type().id(), DocumentTemplate.idOf(document))
            + "?version="
            + review.version()
            + ReviewName.called(review).map(name -> "&called=" + Urls.encode(name)).orElse("");
  }
}
