package org.candour.api.reviews.documents;

import static org.candour.api.common.json.JsonResponse.nonEmpty;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.reviews.documents.DocumentService;
import org.candour.application.reviews.documents.DocumentView;
import org.candour.application.reviews.documents.DocumentsView;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.engine.documents.Comments;
import org.candour.engine.documents.DocumentVersion;

/** The documents of a review that the caller may see. */
public record ReviewDocumentsResponse(List<DocumentResponse> documents) implements JsonResponse {

  /**
   * A document.
   *
   * @param approved the number of the version that is signed off
   */
  public record DocumentResponse(
      String document,
      String name,
      String step,
      Optional<Integer> approved,
      List<String> commentsFrom,
      Optional<List<String>> missingSections,
      List<VersionResponse> versions,
      List<CirculationResponse> circulations,
      List<CommentResponse> comments,
      Optional<FactCheckResponse> factCheck) {}

  /** A version. Its name and hash are absent after erasure. */
  public record VersionResponse(
      int version,
      Optional<String> agency,
      DocumentView.Status status,
      String file,
      long place,
      Optional<String> name,
      Optional<String> sha256,
      String by,
      Instant attached) {}

  /** A circulation for comment. */
  public record CirculationResponse(
      int version,
      List<String> bodies,
      LocalDate closes,
      Optional<String> message,
      List<String> awaited) {}

  /** A comment, or a reply of “no comments”, with its answer. */
  public record CommentResponse(
      long comment,
      int version,
      boolean replaced,
      String by,
      Optional<String> agency,
      Instant recorded,
      boolean nothing,
      Optional<String> where,
      Optional<String> text,
      Optional<Boolean> accepted,
      Optional<String> reply) {}

  static ReviewDocumentsResponse of(DocumentsView view, String review, DocumentService service) {
    return new ReviewDocumentsResponse(
        view.of(review).stream()
            .map(document -> of(view, document, service.missingSections(view, document)))
            .toList());
  }

  private static DocumentResponse of(
      DocumentsView all, DocumentView view, Optional<List<String>> missingSections) {
    ReviewDocument document = view.document();
    return new DocumentResponse(
        document.id(),
        document.name(),
        document.step().id(),
        view.approved().map(approved -> approved.version().number()),
        document.rules().commentsFrom(),
        missingSections,
        view.versions().stream().map(ReviewDocumentsResponse::of).toList(),
        view.rounds().stream().map(ReviewDocumentsResponse::circulation).toList(),
        view.comments().stream()
            .map(
                comment ->
                    comment(
                        comment, view.isOnReplacedVersion(comment), all.author(comment.entry())))
            .toList(),
        Optional.of(view.factCheck())
            .filter(checks -> document.rules().checkedByAgencies() || !checks.checks().isEmpty())
            .map(FactCheckResponse::of));
  }

  private static VersionResponse of(DocumentView.Version shown) {
    DocumentVersion version = shown.version();
    return new VersionResponse(
        version.number(),
        version.agency(),
        shown.status(),
        version.file().id(),
        version.sequence(),
        nonEmpty(version.fileName()),
        nonEmpty(version.sha256()),
        shown.by(),
        version.attached().recorded());
  }

  public static CirculationResponse circulation(DocumentView.Round shown) {
    CommentEvent.DraftCirculated event = shown.round().event();
    return new CirculationResponse(
        event.version(),
        List.copyOf(event.bodies()),
        event.closes(),
        nonEmpty(shown.round().message()),
        shown.awaited());
  }

  /** Describes a comment on an attached draft, or on the report. */
  public static CommentResponse comment(Comments.Comment comment, boolean replaced, String author) {
    return new CommentResponse(
        comment.entry().sequence(),
        comment.event().version(),
        replaced,
        author,
        comment.event().agency(),
        comment.entry().metadata().recorded(),
        comment.event().nothing(),
        nonEmpty(comment.where()),
        nonEmpty(comment.text()),
        comment.reply().map(Comments.Reply::accepted),
        comment.reply().flatMap(reply -> nonEmpty(reply.text())));
  }
}
