package org.candour.api.assurance.evidence;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.common.json.WireCodes;
import org.candour.application.assurance.evidence.Evidence;
import org.candour.application.assurance.evidence.EvidenceFile;
import org.candour.application.assurance.evidence.ReviewEvidence;

/** What a download of evidence would hold and leave out. */
public record EvidenceResponse(
    LocalDate from,
    LocalDate to,
    List<Review> reviews,
    List<Review> withoutFindings,
    int findings,
    int actions,
    int overdueActions,
    int abandonedActions,
    int uncheckedActions,
    List<Text> textsLeftOut,
    List<File> files,
    boolean someReviewsClosed,
    List<String> awaitingDeclarations)
    implements JsonResponse {
  /** One review. */
  public record Review(
      String reference, String name, boolean imported, Optional<LocalDate> published) {}

  /** A text that matches the name check. */
  public record Text(String reference, String text, List<String> matches) {}

  /** A file of an action. */
  public record File(
      String id,
      String reference,
      String name,
      String check,
      List<String> matches,
      List<String> hiddenContent,
      boolean copy) {}

  static EvidenceResponse of(Evidence evidence) {
    return new EvidenceResponse(
        evidence.selection().from(),
        evidence.selection().to(),
        evidence.reviews().stream().map(review -> review(evidence, review)).toList(),
        evidence.withoutFindings().stream().map(review -> review(evidence, review)).toList(),
        evidence.findings(),
        evidence.actions().size(),
        evidence.count(ReviewEvidence.Stage.OVERDUE),
        evidence.count(ReviewEvidence.Stage.ABANDONED),
        evidence.unchecked(),
        evidence.omissions().stream()
            .map(omission -> new Text(omission.reference(), omission.text(), omission.matches()))
            .toList(),
        evidence.files().stream().map(EvidenceResponse::file).toList(),
        evidence.someClosed(),
        evidence.toDeclare());
  }

  private static Review review(Evidence evidence, ReviewEvidence review) {
    return new Review(
        review.reference(),
        evidence.nameOf(review),
        review.summary().imported(),
        review.published());
  }

  private static File file(EvidenceFile file) {
    return new File(
        file.id(),
        file.inCase().reference(),
        file.file().name(),
        WireCodes.of(file.check()),
        file.matches(),
        file.file().hidden().covered().stream().map(WireCodes::of).toList(),
        file.file().hidden().givesCopy());
  }
}
