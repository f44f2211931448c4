package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** An event in the round of comments on a draft of one of a review's documents. */
public sealed interface CommentEvent extends JournalEvent {
  /**
   * Stands for the report that is written in Candour, in place of an attached document. No id in a
   * policy can have this form. Each circulation is a version: the report as the earlier entries
   * define it.
   */
  String REPORT = "_report";

  String review();

  String document();

  default boolean concernsReport() {
    return document().equals(REPORT);
  }

  /**
   * A version was sent to the members of these bodies.
   *
   * @param closes the last day for comments
   */
  @Stored("draft-circulated")
  record DraftCirculated(
      String review,
      String document,
      int version,
      Set<String> bodies,
      LocalDate closes,
      Map<String, Value> answers)
      implements CommentEvent {
    /** The answer key for the covering message. */
    public static final String MESSAGE = "draft-message";

    public DraftCirculated {
      bodies = Collections.unmodifiableSet(new TreeSet<>(bodies));
      answers = Map.copyOf(answers);
    }
  }

  /**
   * A member commented on a version.
   *
   * @param agency the agency that the comment is from, if the member acts for one
   * @param nothing whether the reply is “no comments”
   */
  @Stored("draft-commented")
  record DraftCommented(
      String review,
      String document,
      int version,
      Optional<String> agency,
      boolean nothing,
      Map<String, Value> answers)
      implements CommentEvent {
    /** The answer key for the page or paragraph. */
    public static final String WHERE = "comment-where";

    /** The answer key for the comment. */
    public static final String TEXT = "comment-text";

    public DraftCommented {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * The author answered a comment.
   *
   * @param comment the sequence number of the comment's entry
   */
  @Stored("comment-answered")
  record CommentAnswered(
      String review, String document, long comment, boolean accepted, Map<String, Value> answers)
      implements CommentEvent {
    /** The answer key for what was changed, or why not. */
    public static final String REPLY = "comment-reply";

    public CommentAnswered {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * The author chose agencies to check a version's facts. They see nothing until the business unit
   * sends it.
   *
   * @param closes the last day for comments
   */
  @Stored("fact-check-proposed")
  record FactCheckProposed(
      String review,
      String document,
      int version,
      Set<String> agencies,
      LocalDate closes,
      Map<String, Value> answers)
      implements CommentEvent {
    public FactCheckProposed {
      agencies = Collections.unmodifiableSet(new TreeSet<>(agencies));
      answers = Map.copyOf(answers);
    }
  }

  /** The business unit decided not to send what the author proposed. */
  @Stored("fact-check-declined")
  record FactCheckDeclined(String review, String document, Map<String, Value> answers)
      implements CommentEvent {
    /** The answer key for the reason. */
    public static final String REASON = "fact-check-reason";

    public FactCheckDeclined {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * A version was sent to an agency to check its facts. Each agency has an entry of its own, so
   * that none learns which others were asked.
   *
   * @param closes the last day for comments
   */
  @Stored("draft-sent-to-agency")
  record DraftSentToAgency(
      String review,
      String document,
      int version,
      String agency,
      LocalDate closes,
      Map<String, Value> answers)
      implements CommentEvent {
    public DraftSentToAgency {
      answers = Map.copyOf(answers);
    }
  }
}
