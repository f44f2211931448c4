package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** An event about the return that one agency owes in a step, other than sending it. */
public sealed interface ReturnEvent extends StepEvent {
  /** The answer key for the reason given. */
  String REASON = "return-reason";

  String agency();

  /** The business unit stopped waiting for the return. It can still be sent. */
  @Stored("return-closed")
  record ReturnClosed(String review, String step, String agency, Map<String, Value> answers)
      implements ReturnEvent {
    public ReturnClosed {
      answers = Map.copyOf(answers);
    }
  }

  /** The agency asked for a later due date. */
  @Stored("more-time-asked")
  record MoreTimeRequested(
      String review, String step, String agency, LocalDate until, Map<String, Value> answers)
      implements ReturnEvent {
    public MoreTimeRequested {
      answers = Map.copyOf(answers);
    }
  }

  /** The agency proposed another person as its contact, who need not have an account. */
  @Stored("colleague-proposed")
  record ColleagueProposed(String review, String step, String agency, Map<String, Value> answers)
      implements ReturnEvent {
    public static final String COLLEAGUE = "return-colleague";
    public static final String EMAIL = "return-colleague-email";
    public static final String TELEPHONE = "return-colleague-telephone";

    public ColleagueProposed {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * The business unit answered a request for more time or a proposed colleague. What it agreed to
   * is recorded by entries of its own.
   *
   * @param sequence the sequence number of the proposal
   */
  @Stored("return-proposal-answered")
  record ReturnProposalAnswered(
      String review,
      String step,
      String agency,
      @Stored("place") long sequence,
      boolean agreed,
      Map<String, Value> answers)
      implements ReturnEvent {
    public ReturnProposalAnswered {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * These parts of the return are restricted, in place of any that were before.
   *
   * @param files the sequence numbers of the entries that attached them
   */
  @Stored("return-restricted")
  record ReturnRestricted(
      String review, String step, String agency, Set<String> questions, Set<Long> files)
      implements ReturnEvent {
    public ReturnRestricted {
      questions = Set.copyOf(questions);
      files = Set.copyOf(files);
    }

    /** Returns those of its questions that the return itself asks, as opposed to later replies. */
    public Set<String> ownQuestions() {
      return questions.stream()
          .filter(key -> !QuestionEvent.QuestionReplied.isTextKey(key))
          .collect(Collectors.toSet());
    }
  }

  /**
   * The return came as a file. The entry that sends it follows, at once or after approval.
   *
   * @param file the sequence number of the entry that attached the original
   */
  @Stored("return-uploaded")
  record ReturnUploaded(
      String review, String step, String agency, long file, Map<String, Value> answers)
      implements ReturnEvent {
    public static final String SENDER = "return-sender";

    public ReturnUploaded {
      answers = Map.copyOf(answers);
    }

    /** Whether an event sends the same agency's return in the same step. */
    public boolean isSentBy(JournalEvent event) {
      return event instanceof ProgressEvent.StepDone sent
          && sent.review().equals(review)
          && sent.step().equals(step)
          && sent.agency().equals(Optional.of(agency));
    }
  }

  /** Returns the text of one of its answers; empty if there is none or it was erased. */
  default Optional<String> text(String key) {
    return Optional.ofNullable(answers().get(key)).flatMap(Value::asText);
  }
}
