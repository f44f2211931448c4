package org.candour.application.common.store;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.Step;
import org.candour.engine.access.AccessProfile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.commission.Commission;
import org.candour.engine.documents.Comments;
import org.candour.engine.documents.ReviewDocuments;

/**
 * What awaits the reviewer of one review.
 *
 * @param reviewers the party codes of the appointed reviewers
 * @param requests how many written requests await a reply
 * @param replyBy the earliest day by which one of them is due
 * @param comments how many comments on their drafts await an answer
 */
public record ReviewerWork(
    String review,
    Set<String> reviewers,
    int requests,
    Optional<LocalDate> replyBy,
    long comments) {
  /** Reads it from a case's journal, or from the part that the reviewer may see. */
  public static ReviewerWork of(
      ReviewStatus review, Set<String> reviewers, List<JournalEntry> journal) {
    List<Commission.Request> requests = Commission.in(journal, review.review()).unanswered();
    Optional<String> post = review.type().appointingStep().flatMap(Step.Obligation::appoints);
    return new ReviewerWork(
        review.review(),
        reviewers,
        requests.size(),
        requests.stream().flatMap(request -> request.by().stream()).min(Comparator.naturalOrder()),
        ReviewDocument.of(review.type()).stream()
            .filter(
                document ->
                    document.step().owner() instanceof Owner.HolderOf holder
                        && post.equals(Optional.of(holder.post())))
            .mapToLong(
                document ->
                    Comments.on(ReviewDocuments.of(review, journal), document.id()).unanswered())
            .sum());
  }

  public boolean isFor(AccessProfile reader) {
    return reader.parties().stream().anyMatch(reviewers::contains);
  }
}
