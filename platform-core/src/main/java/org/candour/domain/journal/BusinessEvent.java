package org.candour.domain.journal;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** An event in a body's journal about ordinary business: anything but a decision in a case. */
public sealed interface BusinessEvent extends JournalEvent {

  // The keys of the answers.
  String TITLE = "title";
  String SUMMARY = "summary";
  String EXEMPTION = "exemption";
  String NOTE = "note";
  String WORDING = "wording";
  String LINK = "link";
  String ASKER = "asker";
  String QUESTION = "question";
  String RESPONSE = "response";
  String REASON = "reason";

  /** Returns the meeting that the event names. Only an item for the next meeting names none. */
  default Optional<String> namedMeeting() {
    if (this instanceof OfItem event) {
      return Optional.of(event.meeting());
    } else if (this instanceof ItemRaised event) {
      return event.meeting();
    } else if (this instanceof MeetingSubmitted event) {
      return Optional.of(event.meeting());
    } else if (this instanceof StreamLinked event) {
      return Optional.of(event.meeting());
    } else if (this instanceof QuestionReceived event) {
      return Optional.of(event.meeting());
    } else if (this instanceof QuestionAnswered event) {
      return Optional.of(event.meeting());
    }
    return Optional.of(((MeetingPublished) this).meeting());
  }

  /** Returns the item of business that an event raises or is about, if there is one. */
  static Optional<String> itemOf(JournalEvent event) {
    if (event instanceof ItemRaised raised) {
      return Optional.of(raised.item());
    }
    return event instanceof OfItem ofItem ? Optional.of(ofItem.item()) : Optional.empty();
  }

  /** An event about an item at one meeting. */
  interface OfItem {
    String meeting();

    String item();
  }

  /** What a meeting did with an item, other than vote on it. */
  enum ItemOutcome {
    NOTED,
    /** The meeting agreed to it without a formal motion. */
    AGREED,
    DEFERRED,
    REFERRED,
    REMOVED
  }

  /**
   * An item was added to an agenda.
   *
   * @param meeting the meeting; empty for the body's next one, which need not be booked yet
   * @param business its kind of business, if that has rules of its own
   * @param caseId the case or matter that it is about; the item gives no access to it
   * @param standing the standing item under which the policy lists that case
   * @param body the body that referred it
   */
  @Stored("item-raised")
  record ItemRaised(
      Optional<String> meeting,
      String item,
      Optional<String> business,
      boolean inPublic,
      Optional<String> caseId,
      Optional<String> standing,
      Optional<String> body,
      Map<String, Value> answers)
      implements BusinessEvent {

    public ItemRaised {
      answers = Map.copyOf(answers);
    }
  }

  /** An item's details were replaced, for this meeting and any that it is deferred to. */
  @Stored("item-changed")
  record ItemChanged(
      String meeting,
      String item,
      Optional<String> business,
      boolean inPublic,
      Map<String, Value> answers)
      implements BusinessEvent, OfItem {

    public ItemChanged {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * An item was noted, deferred, referred or removed.
   *
   * @param to the body that it was referred to
   */
  @Stored("item-closed")
  record ItemClosed(
      String meeting,
      String item,
      ItemOutcome outcome,
      Optional<String> to,
      Map<String, Value> answers)
      implements BusinessEvent, OfItem {

    public ItemClosed {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * A motion was put to the vote, whether it was carried or lost.
   *
   * @param sitting who took part, and their votes
   */
  @Stored("motion-put")
  record MotionPut(
      String meeting,
      String item,
      Optional<String> business,
      Sitting sitting,
      boolean carried,
      Map<String, Value> answers)
      implements BusinessEvent, OfItem {

    public MotionPut {
      answers = Map.copyOf(answers);
    }
  }

  /** A paper was attached to an item. */
  @Stored("paper-attached")
  record PaperAttached(String meeting, String item, AttachedFile file, Map<String, Value> answers)
      implements BusinessEvent, OfItem {

    public PaperAttached {
      answers = Map.copyOf(answers);
    }

    @Override
    public Optional<AttachedFile> attachedFile() {
      return Optional.of(file);
    }
  }

  /** Actions were agreed on an item. They are recorded in the matter {@code caseId}. */
  @Stored("item-actions-agreed")
  record ItemActionsAgreed(String meeting, String item, String caseId, Set<String> actions)
      implements BusinessEvent, OfItem {

    public ItemActionsAgreed {
      actions = Set.copyOf(actions);
    }
  }

  /** The link for watching a public meeting was set or, if there is no answer, removed. */
  @Stored("stream-linked")
  record StreamLinked(String meeting, Map<String, Value> answers) implements BusinessEvent {

    public StreamLinked {
      answers = Map.copyOf(answers);
    }
  }

  /** A member of the public sent a question. The entry's time is when it was received. */
  @Stored("question-received")
  record QuestionReceived(String meeting, Map<String, Value> answers) implements BusinessEvent {

    public QuestionReceived {
      answers = Map.copyOf(answers);
    }
  }

  /** The question of the entry {@code sequence} was answered. */
  @Stored("question-answered")
  record QuestionAnswered(
      String meeting, @Stored("place") long sequence, Map<String, Value> answers)
      implements BusinessEvent {

    public QuestionAnswered {
      answers = Map.copyOf(answers);
    }
  }

  /** A meeting's public part was published as it stood, or was taken off the public page. */
  @Stored("meeting-published")
  record MeetingPublished(String meeting, boolean published) implements BusinessEvent {}

  /**
   * A meeting's public part, as it stood, was sent to a second person to confirm and publish.
   *
   * @param matches how many details the search showed the sender, for which the answer gives a
   *     reason
   */
  @Stored("meeting-submitted")
  record MeetingSubmitted(String meeting, PersonId checker, int matches, Map<String, Value> answers)
      implements BusinessEvent {
    public MeetingSubmitted {
      answers = Map.copyOf(answers);
    }
  }
}
