package org.candour.engine.access;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.documents.Comments;
import org.candour.engine.documents.DocumentRoles;
import org.candour.engine.documents.FactChecks;
import org.candour.engine.documents.ReviewDocuments;

/**
 * Finds the entries about documents that are shared with one person for a task, whatever else they
 * may read: a draft sent to them for comment, the answers to their comments, and the version that a
 * form of theirs links to or that their body receives. An author also reads the comments. An agency
 * reads the draft that it was sent and its own comments, until sign-off.
 */
record SharedDocuments(CaseFile caseFile, Assessment assessment, CaseReader reader) {

  Set<Long> sequences() {
    Set<Long> sequences = new HashSet<>();
    if (caseFile.journal().stream()
        .anyMatch(
            entry ->
                entry.event() instanceof FileEvent.FileAttached file
                    && file.document().isPresent())) {
      for (ReviewStatus review : assessment.reviews()) {
        ReviewDocuments documents = ReviewDocuments.of(review, caseFile.journal());
        for (ReviewDocument document : ReviewDocument.of(review.type())) {
          addLinked(documents, document, sequences);
          addCirculated(documents, document, sequences);
        }
      }
    }
    return sequences;
  }

  private void addLinked(ReviewDocuments documents, ReviewDocument document, Set<Long> sequences) {
    ReviewStatus review = documents.review();
    boolean received =
        review.steps().stream()
            .anyMatch(
                step ->
                    ReviewDocument.receivedAt(review.type(), step.step())
                            .filter(report -> report.id().equals(document.id()))
                            .isPresent()
                        && reader.hasTask(review, step));
    if (received
        || document.rules().linkedFrom().stream()
            .anyMatch(
                step -> reader.hasTask(new ReviewStepKey(documents.review().review(), step)))) {
      documents.issued(document).ifPresent(version -> sequences.add(version.sequence()));
    }
  }

  private void addCirculated(
      ReviewDocuments documents, ReviewDocument document, Set<Long> sequences) {
    DocumentRoles roles = DocumentRoles.of(caseFile, assessment, documents.review(), document);
    Comments comments = Comments.on(documents, document.id());
    boolean author = roles.isAuthor(reader.person());
    for (Comments.Round round : comments.rounds()) {
      if (author || roles.isAsked(reader.person(), round)) {
        sequences.add(round.entry().sequence());
        documents
            .version(document.id(), Optional.empty(), round.event().version())
            .ifPresent(version -> sequences.add(version.sequence()));
      }
    }
    boolean member =
        comments.rounds().stream().anyMatch(round -> roles.isAsked(reader.person(), round));
    FactChecks checks = new FactChecks(documents, document.id());
    List<Comments.Comment> fromAgencies =
        checks.all().stream().flatMap(check -> check.replies().stream()).toList();
    for (Comments.Comment comment : comments.all()) {
      if (author
          || (reader.wrote(comment.entry()) && (member || !fromAgencies.contains(comment)))) {
        add(comment, sequences);
      }
    }
    addFactChecks(checks, author, sequences);
  }

  /** Once its check has ended, an agency keeps only the request, which explains its old email. */
  private void addFactChecks(FactChecks checks, boolean author, Set<Long> sequences) {
    for (FactChecks.Check check : checks.all()) {
      if (author || reader.represents(check.agency())) {
        sequences.add(check.entry().sequence());
        if (checks.isOpen(check) && assessment.closure().isEmpty()) {
          checks
              .documents()
              .version(checks.document(), Optional.empty(), check.event().version())
              .ifPresent(version -> sequences.add(version.sequence()));
          check.replies().forEach(comment -> add(comment, sequences));
        }
      }
    }
    if (author) {
      checks.proposed().ifPresent(proposed -> sequences.add(proposed.entry().sequence()));
      checks.declined().ifPresent(declined -> sequences.add(declined.sequence()));
    }
  }

  private static void add(Comments.Comment comment, Set<Long> sequences) {
    sequences.add(comment.entry().sequence());
    comment.reply().ifPresent(reply -> sequences.add(reply.entry().sequence()));
  }
}
