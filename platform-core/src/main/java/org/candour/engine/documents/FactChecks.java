package org.candour.engine.documents;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.validation.KnownEntry;

/** Reads which agencies were sent a draft of one document to check its facts, and their replies. */
public record FactChecks(ReviewDocuments documents, String document) {
  /** The author's choice of agencies. */
  public record Proposed(JournalEntry entry, CommentEvent.FactCheckProposed event) {
    public String message() {
      return event.displayTextOf(CommentEvent.DraftCirculated.MESSAGE);
    }
  }

  /**
   * One version with one agency.
   *
   * @param entry the latest sending, which sets the date
   * @param replies its comments on that version, and any reply of “no comments”
   */
  public record Check(
      JournalEntry entry, CommentEvent.DraftSentToAgency event, List<Comments.Comment> replies) {
    public String agency() {
      return event.agency();
    }

    public String message() {
      return event.displayTextOf(CommentEvent.DraftCirculated.MESSAGE);
    }

    public LocalDate sentOn() {
      return LondonTime.dayOf(entry.metadata().recorded());
    }

    public boolean hasReplied() {
      return !replies.isEmpty();
    }

    /** Returns how many comments it made, which is none if it said that it has none. */
    public long comments() {
      return replies.stream().filter(reply -> !reply.event().nothing()).count();
    }

    public long answered() {
      return replies.stream().filter(reply -> reply.reply().isPresent()).count();
    }
  }

  /** Returns a check for each version that each agency was sent, oldest first. */
  public List<Check> all() {
    List<KnownEntry> sendings = comments().active(CommentEvent.DraftSentToAgency.class).toList();
    if (sendings.isEmpty()) {
      return List.of();
    }
    List<Comments.Comment> comments = comments().all();
    Map<List<Object>, Check> checks = new LinkedHashMap<>();
    for (KnownEntry known : sendings) {
      CommentEvent.DraftSentToAgency sent = (CommentEvent.DraftSentToAgency) known.event();
      List<Object> key = List.of(sent.agency(), sent.version());
      Check earlier = checks.remove(key);
      List<Comments.Comment> replies =
          earlier == null ? repliesTo(known.sequence(), sent, comments) : earlier.replies();
      checks.put(key, new Check(known.entry(), sent, replies));
    }
    return List.copyOf(checks.values());
  }

  private static List<Comments.Comment> repliesTo(
      long sequence, CommentEvent.DraftSentToAgency sent, List<Comments.Comment> comments) {
    return comments.stream()
        .filter(comment -> comment.entry().sequence() > sequence)
        .filter(comment -> comment.event().version() == sent.version())
        .filter(comment -> comment.event().agency().equals(Optional.of(sent.agency())))
        .toList();
  }

  /** Returns each agency's newest check, by the agency's id. */
  public Map<String, Check> latestByAgency() {
    Map<String, Check> latest = new TreeMap<>();
    all().forEach(check -> latest.put(check.agency(), check));
    return latest;
  }

  public Optional<Check> find(String agency, int version) {
    return all().stream()
        .filter(check -> check.agency().equals(agency) && check.event().version() == version)
        .findFirst();
  }

  /** Whether the agency can still read that version and comment on it, even after its date. */
  public boolean isOpen(Check check) {
    return whyClosed(check.event().version()).isEmpty();
  }

  /** Says why agencies can no longer check a version. A later draft does not end its check. */
  public Optional<String> whyClosed(int version) {
    if (documents
        .version(document, Optional.empty(), version)
        .filter(found -> !found.isErased())
        .isEmpty()) {
      return Optional.of("Version " + version + " has been withdrawn.");
    }
    boolean ended =
        documents.review().ended().isPresent()
            || documents
                .approved(document)
                .filter(signed -> signed.number() >= version)
                .isPresent();
    return ended
        ? Optional.of("Version " + version + " is no longer open for comments.")
        : Optional.empty();
  }

  /** Returns the proposal that the business unit has yet to answer. A later one replaces it. */
  public Optional<Proposed> proposed() {
    return lastStep()
        .filter(known -> known.event() instanceof CommentEvent.FactCheckProposed)
        .map(known -> new Proposed(known.entry(), (CommentEvent.FactCheckProposed) known.event()))
        .filter(proposed -> whyClosed(proposed.event().version()).isEmpty());
  }

  /** Returns the entry that declined the last proposal, until there is another or a sending. */
  public Optional<JournalEntry> declined() {
    return lastStep()
        .filter(known -> known.event() instanceof CommentEvent.FactCheckDeclined)
        .map(KnownEntry::entry);
  }

  private Optional<KnownEntry> lastStep() {
    return comments()
        .active(CommentEvent.class)
        .filter(known -> isStep(known.event()))
        .reduce((earlier, later) -> later);
  }

  /** Whether an event proposes, declines or sends a fact check. */
  public static boolean isStep(JournalEvent event) {
    return event instanceof CommentEvent.FactCheckProposed
        || event instanceof CommentEvent.FactCheckDeclined
        || event instanceof CommentEvent.DraftSentToAgency;
  }

  private Comments comments() {
    return Comments.on(documents, document);
  }
}
