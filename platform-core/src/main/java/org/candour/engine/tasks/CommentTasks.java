package org.candour.engine.tasks;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.documents.Comments;
import org.candour.engine.documents.DocumentRoles;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** Derives the tasks of commenting on one document's draft, and of answering the comments. */
record CommentTasks(Journal journal, ReviewDocuments documents, DocumentRoles roles) {
  static List<RequestedTask> in(CaseFile caseFile, Assessment assessment) {
    if (!Comments.isAnyCirculated(caseFile.journal())) {
      return List.of();
    }
    List<RequestedTask> tasks = new ArrayList<>();
    for (ReviewStatus review : assessment.reviews()) {
      ReviewDocuments documents = ReviewDocuments.of(review, caseFile.journal());
      for (ReviewDocument document : ReviewDocument.of(review.type())) {
        new CommentTasks(
                caseFile.journal(),
                documents,
                DocumentRoles.of(caseFile, assessment, review, document))
            .addTo(tasks);
      }
    }
    return tasks;
  }

  private void addTo(List<RequestedTask> tasks) {
    Comments comments = Comments.on(documents, roles.document().id());
    List<Comments.Round> rounds = comments.rounds();
    if (rounds.isEmpty()) {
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
                                && !sender(round).equals(person)
                                && !comments.hasReplied(person, round.event().version()))
                    .ifPresent(round -> tasks.add(task(person, round, Task.Kind.COMMENT))));
    if (comments.unanswered() > 0) {
      Comments.Round last = rounds.get(rounds.size() - 1);
      List<PersonId> authors = roles.people().filter(roles::isAuthor).toList();
      (authors.isEmpty() ? List.of(sender(last)) : authors)
          .forEach(
              person ->
                  tasks.add(task(person, lastCommentedOn(rounds), Task.Kind.ANSWER_COMMENTS)));
    }
  }

  private static PersonId sender(Comments.Round round) {
    return round.entry().metadata().by().person();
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
  private Comments.Round lastCommentedOn(List<Comments.Round> rounds) {
    Comments.Round first = rounds.get(0);
    long latest =
        journal
            .activeEntries(CommentEvent.DraftCommented.class)
            .filter(
                known ->
                    known.event() instanceof CommentEvent.DraftCommented comment
                        && comment.review().equals(first.event().review())
                        && comment.document().equals(first.event().document()))
            .mapToLong(KnownEntry::sequence)
            .max()
            .orElse(0);
    return rounds.stream()
        .filter(round -> round.entry().sequence() < latest)
        .reduce(first, (earlier, later) -> later);
  }

  private RequestedTask task(PersonId person, Comments.Round round, Task.Kind kind) {
    boolean asked = kind == Task.Kind.COMMENT;
    return RequestedTask.of(
        round.entry(),
        new ReviewStepKey(round.event().review(), round.event().document()),
        kind,
        TaskOwner.of(person, asked ? "a member" : "the author"),
        (asked ? "Comment on the draft: " : "Answer the comments: ") + roles.document().name(),
        asked ? Optional.of(Task.Due.endOf(round.event().closes())) : Optional.empty());
  }
}
