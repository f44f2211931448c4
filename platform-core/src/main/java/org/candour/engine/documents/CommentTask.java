package org.candour.engine.documents;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;

/**
 * A draft that a person has to comment on, or whose comments they have to answer.
 *
 * @param closes the last day for comments; empty for the author's task
 * @param round the sequence number of the entry that circulated the draft
 */
public record CommentTask(
    PersonId person,
    String reference,
    String review,
    String document,
    String name,
    Kind kind,
    Optional<LocalDate> closes,
    long round) {

  /** What the person has to do. */
  public enum Kind {
    COMMENT,
    ANSWER_COMMENTS
  }

  /** Returns everyone's tasks in a case. Does not check access. */
  public static List<CommentTask> in(CaseFile caseFile, Assessment assessment) {
    if (assessment.closure().isPresent()
        || !isAnyCirculated(caseFile.journal())
        || caseFile.journal().stream()
            .anyMatch(entry -> entry.event() instanceof RetentionEvent.RetentionEnded)) {
      return List.of();
    }
    List<CommentTask> tasks = new ArrayList<>();
    for (ReviewStatus review : assessment.reviews()) {
      ReviewDocuments documents = ReviewDocuments.of(review, caseFile.journal());
      for (ReviewDocument document : ReviewDocument.of(review.type())) {
        new Finder(
                assessment.reference().orElse(""),
                documents,
                DocumentRoles.of(caseFile, assessment, review, document))
            .addTo(tasks);
      }
    }
    return tasks;
  }

  public static boolean isAnyCirculated(List<JournalEntry> journal) {
    return journal.stream()
        .anyMatch(entry -> entry.event() instanceof CommentEvent.DraftCirculated);
  }

  private record Finder(String reference, ReviewDocuments documents, DocumentRoles roles) {
    void addTo(List<CommentTask> tasks) {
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
                      .ifPresent(round -> tasks.add(task(person, round, Kind.COMMENT))));
      if (comments.unanswered() > 0) {
        Comments.Round last = rounds.get(rounds.size() - 1);
        List<PersonId> authors = roles.people().filter(roles::isAuthor).toList();
        (authors.isEmpty() ? List.of(sender(last)) : authors)
            .forEach(person -> tasks.add(task(person, last, Kind.ANSWER_COMMENTS)));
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

    private CommentTask task(PersonId person, Comments.Round round, Kind kind) {
      String name =
          (kind == Kind.COMMENT ? "Comment on the draft: " : "Answer the comments: ")
              + roles.document().name();
      return new CommentTask(
          person,
          reference,
          round.event().review(),
          round.event().document(),
          name,
          kind,
          Optional.of(round.event().closes()).filter(day -> kind == Kind.COMMENT),
          round.entry().sequence());
    }
  }
}
