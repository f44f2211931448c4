package org.candour.web.reviews.documents;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileView;
import org.candour.application.reviews.documents.DocumentView;
import org.candour.domain.time.LondonTime;
import org.candour.engine.documents.DocumentVersion;
import org.candour.engine.text.FrameworkNames;

/**
 * View model of one version of a document.
 *
 * @param agency the agency whose document it is; empty if the review has only one
 * @param href the download URL; empty if it cannot be opened
 * @param decisions the decisions that name it
 */
public record VersionLine(
    int number,
    String agency,
    String fileName,
    String href,
    String status,
    String colour,
    String attached,
    String sha256,
    List<String> decisions) {

  static VersionLine of(CaseView view, DocumentView.Version shown) {
    DocumentVersion version = shown.version();
    return new VersionLine(
        version.number(),
        version.agency().map(id -> FrameworkNames.agency(view.framework(), id)).orElse(""),
        switch (shown.state()) {
          case OPENS -> version.fileName();
          case BEING_CHECKED -> version.fileName() + " (being checked for viruses)";
          case HARMFUL -> version.fileName() + " (contains a virus)";
          case ERASED -> "Erased file";
        },
        shown.state() == FileView.State.OPENS ? DocumentUrls.download(view, version) : "",
        switch (shown.status()) {
          case DRAFT -> "Draft";
          case SIGNED_OFF -> "Signed off";
          case NOT_SIGNED_OFF -> "Not signed off";
          case REPLACED -> "Replaced";
          case CURRENT -> "Current";
        },
        switch (shown.status()) {
          case DRAFT, CURRENT -> "blue";
          case SIGNED_OFF -> "green";
          case NOT_SIGNED_OFF -> "yellow";
          case REPLACED -> "grey";
        },
        "Attached by "
            + shown.by()
            + " on "
            + LondonTime.format(LondonTime.dayOf(version.attached().recorded())),
        version.sha256(),
        shown.decisions().stream()
            .map(
                decision ->
                    decision.step()
                        + ": "
                        + decision.outcome()
                        + ", "
                        + LondonTime.format(decision.on()))
            .toList());
  }
}
