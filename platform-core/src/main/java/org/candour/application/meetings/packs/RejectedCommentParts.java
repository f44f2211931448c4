package org.candour.application.meetings.packs;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.Labelled.Row;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.time.LondonTime;
import org.candour.engine.documents.Comments;
import org.candour.engine.validation.Journal;

/**
 * Builds a part for each comment on a document that its author did not accept, or has not answered.
 */
record RejectedCommentParts(PackReviewSnapshot snapshot) {
  /** Returns those that there were when the pack was created, oldest first. */
  List<PackedPart> of(ReviewDocument document) {
    Journal journal = Journal.of(snapshot.view().history()).asOf(snapshot.made());
    Comments comments = new Comments(snapshot.review().review(), document.id(), journal.known());
    return comments.all().stream()
        .filter(comment -> comment.wasRejected() || comment.awaitsAnswer())
        .filter(comment -> snapshot.view().showsAnswers(comment.entry().sequence()))
        .map(comment -> part(document, comment))
        .toList();
  }

  private PackedPart part(ReviewDocument document, Comments.Comment comment) {
    long sequence = comment.entry().sequence();
    Set<Long> sources =
        comment
            .reply()
            .map(reply -> Set.of(sequence, reply.entry().sequence()))
            .orElse(Set.of(sequence));
    boolean withdrawn = sources.stream().anyMatch(snapshot.takenBack()::contains);
    List<Row> rows = new ArrayList<>();
    if (withdrawn) {
      rows.add(snapshot.row("", "This was withdrawn after the pack was created."));
    } else {
      if (!comment.where().isEmpty()) {
        rows.add(snapshot.row("Where", comment.where()));
      }
      rows.add(snapshot.row("Comment", comment.text()));
      rows.add(
          comment
              .reply()
              .map(this::rejection)
              .orElseGet(() -> snapshot.row("Answer", "Not answered when this pack was created.")));
    }
    String title =
        "Comment%s on version %d of “%s”"
            .formatted(
                comment.event().agency().map(id -> " from " + snapshot.agency(id)).orElse(""),
                comment.event().version(),
                document.name());
    String day = LondonTime.format(LondonTime.dayOf(comment.entry().metadata().recorded()));
    List<Passage> passages = List.of(new Passage.Labelled(title, LondonTime.shorten(day), rows));
    return snapshot
        .part(
            "comment-" + snapshot.lastChange(sources),
            title,
            "Received " + day,
            withdrawn ? PackedPart.WITHDRAWN : PackedPart.compiled(passages),
            passages)
        .as(PackedPart.Kind.COMMENT);
  }

  private Row rejection(Comments.Reply reply) {
    return snapshot.row(
        "Why it was not accepted",
        reply.text().isEmpty() ? "This answer is withheld from this copy." : reply.text());
  }
}
