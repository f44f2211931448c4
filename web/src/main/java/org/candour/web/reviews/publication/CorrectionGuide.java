package org.candour.web.reviews.publication;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.publication.ReleaseView;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.engine.documents.DocumentVersion;
import org.candour.engine.publication.ReleasableFiles;
import org.candour.web.reviews.documents.DocumentUrls;

/**
 * View model of the advice on changing the document that a step publishes.
 *
 * @param href the document's page, where a new version is attached
 * @param needsSignOff whether a new version must be signed off before it can be published
 * @param waiting the number of a newer version that is not signed off; empty if there is none
 */
public record CorrectionGuide(String document, String href, boolean needsSignOff, String waiting) {

  static ReleasableFiles files(CaseView view, ReleaseView release) {
    return ReleasableFiles.of(
        release.review(), release.status().key().step(), release.rules(), view.history());
  }

  /** Returns one guide, or none if the step has no document or a decision withholds it. */
  static List<CorrectionGuide> of(CaseView view, ReleaseView release) {
    ReleasableFiles files = files(view, release);
    return files.required(Optional.empty()).stream()
        .map(document -> of(view, files, document))
        .toList();
  }

  private static CorrectionGuide of(CaseView view, ReleasableFiles files, ReviewDocument document) {
    return new CorrectionGuide(
        document.name(),
        DocumentUrls.page(view, files.review().review(), document.id()),
        files.needsSignOff(document),
        files.awaitingSignOff().map(DocumentVersion::number).map(Object::toString).orElse(""));
  }
}
