package org.candour.engine.tasks;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.documents.Comments;
import org.candour.engine.documents.DocumentRoles;
import org.candour.engine.documents.FactChecks;
import org.candour.engine.documents.ReviewDocuments;

/** Derives the tasks of commenting on one document's draft, and of answering the comments. */
record CommentTasks(ReviewDocuments documents, DocumentRoles roles) {
  static List<RequestedTask> in(CaseFile caseFile, Assessment assessment) {
    if (!Comments.isAnyCirculated(caseFile.journal())) {
      return List.of();
    }
    List<RequestedTask> tasks = new ArrayList<>();
    for (ReviewStatus review : assessment.reviews()) {
      review
          .type()
          .report()
          .ifPresent(
              report ->
                  tasks.addAll(new ReportCommentTasks(caseFile, assessment, review, report).all()));
      ReviewDocuments documents = ReviewDocuments.of(review, caseFile.journal());
      for (ReviewDocument document : ReviewDocument.of(review.type())) {
        new CommentTasks(documents, DocumentRoles.of(caseFile, assessment, review, document))
            .addTo(tasks);
        tasks.addAll(
            FactCheckTasks.of(
                new FactChecks(documents, document.id()),
                document,
                caseFile.frameworkOf(review).orElseThrow()));
      }
    }
    return tasks;
  }

  private void addTo(List<RequestedTask> tasks) {
    Comments comments = Comments.on(documents, roles.document().id());
    List<Comments.Round> rounds = comments.rounds();
    List<JournalEntry> sendings = comments.sendings();
    if (sendings.isEmpty()) {
      return;
    }
    roles
        .people()
        .filter(person -> !roles.isAuthor(person))
        .forEach(
            person ->
                rounds.stream()
                    .filter(round -> roles.isAsked(person, round))
                    .reduce((earlier, later) -> later)
                    .filter(
                        round ->
                            isOpen(round)
                                && !sender(round.entry()).equals(person)
                                && !comments.hasReplied(person, round.event().version()))
                    .ifPresent(round -> tasks.add(commentTask(person, round))));
    if (comments.unanswered() > 0) {
      JournalEntry last = sendings.get(sendings.size() - 1);
      List<PersonId> authors = roles.people().filter(roles::isAuthor).toList();
      (authors.isEmpty() ? List.of(sender(last)) : authors)
          .forEach(person -> tasks.add(answerTask(person, lastCommentedOn(sendings, comments))));
    }
  }

  private static PersonId sender(JournalEntry sending) {
    return sending.metadata().by().person();
  }

  /** A round ends after its closing day, or when its version or a later one is signed off. */
  private boolean isOpen(Comments.Round round) {
    return !roles.authority().day().isAfter(round.event().closes())
        && documents
            .version(round.event().document(), Optional.empty(), round.event().version())
            .filter(version -> !version.isErased())
            .isPresent()
        && documents
            .approved(round.event().document())
            .filter(approved -> approved.number() >= round.event().version())
            .isEmpty();
  }

  /** A new round asks nothing more of the author until someone comments. */
  static JournalEntry lastCommentedOn(List<JournalEntry> sendings, Comments comments) {
    long latest =
        comments.all().stream().mapToLong(comment -> comment.entry().sequence()).max().orElse(0);
    return sendings.stream()
        .filter(sending -> sending.sequence() < latest)
        .reduce(sendings.get(0), (earlier, later) -> later);
  }

  private RequestedTask commentTask(PersonId person, Comments.Round round) {
    return RequestedTask.of(
        round.entry(),
        key(),
        Task.Kind.COMMENT,
        TaskOwner.of(person, "a member"),
        "Comment on the draft: " + roles.document().name(),
        Optional.of(Task.Due.endOf(round.event().closes())));
  }

  private RequestedTask answerTask(PersonId person, JournalEntry sending) {
    return RequestedTask.of(
        sending,
        key(),
        Task.Kind.ANSWER_COMMENTS,
        TaskOwner.of(person, "the author"),
        "Answer the comments: " + roles.document().name(),
        Optional.empty());
  }

  private ReviewStepKey key() {
    return new ReviewStepKey(documents.review().review(), roles.document().id());
  }
}
