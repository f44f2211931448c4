package org.candour.engine.documents;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.Verdict;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** Reads the circulations of one document's drafts, and the comments on them. */
public record Comments(String review, String document, List<KnownEntry> entries) {

  public static Comments on(ReviewDocuments documents, String document) {
    return new Comments(documents.review().review(), document, documents.entries());
  }

  /** Reads those of the report that is written in Candour. */
  public static Comments onReport(String review, List<JournalEntry> journal) {
    return new Comments(
        review,
        CommentEvent.REPORT,
        isAnyCirculated(journal) ? Journal.of(journal).known() : List.of());
  }

  /** Returns the number of the report's next version. That of a withdrawn one is not used again. */
  public int nextVersion() {
    return 1
        + (int)
            entries.stream()
                .filter(
                    known ->
                        known.event() instanceof CommentEvent.DraftCirculated round
                            && round.review().equals(review)
                            && round.document().equals(document))
                .count();
  }

  public Optional<Round> latestRound() {
    return rounds().stream().reduce((earlier, later) -> later);
  }

  /** One circulation of a version. */
  public record Round(JournalEntry entry, CommentEvent.DraftCirculated event) {
    public String message() {
      return event.displayTextOf(CommentEvent.DraftCirculated.MESSAGE);
    }
  }

  /** A comment, or a reply of “no comments”, with the author's answer. */
  public record Comment(
      JournalEntry entry, CommentEvent.DraftCommented event, Optional<Reply> reply) {
    public String where() {
      return event.displayTextOf(CommentEvent.DraftCommented.WHERE);
    }

    public String text() {
      return event.displayTextOf(CommentEvent.DraftCommented.TEXT);
    }

    public boolean awaitsAnswer() {
      return !event.nothing() && reply.isEmpty();
    }

    /** Whether the author answered it, and did not accept it. */
    public boolean wasRejected() {
      return reply.filter(answer -> !answer.accepted()).isPresent();
    }
  }

  /** The author's answer to a comment. */
  public record Reply(JournalEntry entry, boolean accepted, String text) {
    /** Returns it for a reader who may know only whether the comment was accepted. */
    public Reply withoutText() {
      return new Reply(
          new JournalEntry(
              entry.subject(),
              entry.sequence(),
              entry.metadata(),
              entry.event().withAnswers(Map.of()),
              new Verdict(entry.effective(), List.of(), Map.of())),
          accepted,
          "");
    }
  }

  /** Returns the circulations, oldest first. */
  public List<Round> rounds() {
    return active(CommentEvent.DraftCirculated.class)
        .map(known -> new Round(known.entry(), (CommentEvent.DraftCirculated) known.event()))
        .toList();
  }

  /** Returns the entries that sent a version to a body or an agency, oldest first. */
  public List<JournalEntry> sendings() {
    return active(CommentEvent.class)
        .filter(
            known ->
                known.event() instanceof CommentEvent.DraftCirculated
                    || known.event() instanceof CommentEvent.DraftSentToAgency)
        .map(KnownEntry::entry)
        .toList();
  }

  /** Returns the comments and the replies of “no comments”, oldest first. */
  public List<Comment> all() {
    Map<Long, Reply> replies = new HashMap<>();
    for (KnownEntry known : active(CommentEvent.CommentAnswered.class).toList()) {
      CommentEvent.CommentAnswered answer = (CommentEvent.CommentAnswered) known.event();
      replies.put(
          answer.comment(),
          new Reply(
              known.entry(),
              answer.accepted(),
              answer.displayTextOf(CommentEvent.CommentAnswered.REPLY)));
    }
    return active(CommentEvent.DraftCommented.class)
        .map(
            known ->
                new Comment(
                    known.entry(),
                    (CommentEvent.DraftCommented) known.event(),
                    Optional.ofNullable(replies.get(known.sequence()))))
        .toList();
  }

  public long unanswered() {
    return all().stream().filter(Comment::awaitsAnswer).count();
  }

  /** Returns text such as "1 not answered, 2 not accepted"; empty if there are none of either. */
  public static Optional<String> unresolved(List<Comment> comments) {
    long unanswered = comments.stream().filter(Comment::awaitsAnswer).count();
    long rejected = comments.stream().filter(Comment::wasRejected).count();
    List<String> counts = new ArrayList<>();
    if (unanswered > 0) {
      counts.add(unanswered + " not answered");
    }
    if (rejected > 0) {
      counts.add(rejected + " not accepted");
    }
    return counts.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", counts));
  }

  /** Whether a person has commented on a version, or said that they have no comments. */
  public boolean hasReplied(PersonId person, int version) {
    return all().stream()
        .anyMatch(
            comment ->
                comment.event().version() == version
                    && comment.entry().metadata().by().person().equals(person));
  }

  Stream<KnownEntry> active(Class<? extends CommentEvent> kind) {
    return entries.stream()
        .filter(known -> known.isActive() && kind.isInstance(known.event()))
        .filter(
            known ->
                known.event() instanceof CommentEvent event
                    && event.review().equals(review)
                    && event.document().equals(document));
  }

  public static boolean isAnyCirculated(List<JournalEntry> journal) {
    return journal.stream().anyMatch(entry -> entry.event() instanceof CommentEvent);
  }
}
