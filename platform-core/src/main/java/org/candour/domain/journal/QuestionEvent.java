package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/**
 * An event about a question that is put to one agency after it was asked for a return. It is not a
 * {@link StepEvent}, because a question changes nothing about the return's step.
 */
public sealed interface QuestionEvent extends JournalEvent {
  String review();

  /** Returns the step of the return, whose readers the question and its reply share. */
  String step();

  String agency();

  default ReviewStepKey returnKey() {
    return new ReviewStepKey(review(), step());
  }

  /** Why a question was asked. */
  @Stored
  enum Cause {
    /** The reviewer or the business unit asked it. */
    PERSON,
    /** A decision was deferred for more information. */
    DEFERRAL,
    /** A subject was added after the agency's return, or corrected after its nil return. */
    CORRECTION,
    /** The reviewer or the business unit asked the agency to search again. */
    SEARCH;

    /** Whether the question's purpose is another search of the agency's records. */
    public boolean isSearch() {
      return this == CORRECTION || this == SEARCH;
    }
  }

  /** A question was asked. The entry's sequence number identifies it. */
  @Stored("agency-question-asked")
  record QuestionAsked(
      String review,
      String step,
      String agency,
      LocalDate dueOn,
      Cause cause,
      Map<String, Value> answers)
      implements QuestionEvent {
    /** The answer key for the question. A request to search again may leave it out. */
    public static final String TEXT = "agency-question-text";

    public QuestionAsked {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * The agency replied.
   *
   * @param files the sequence numbers of the entries that attached the reply's files to the return
   * @param holdsInformation the agency's Yes or No, if it was asked for one. Papers rely on it, so
   *     it is not restricted with the reply's words.
   */
  @Stored("agency-question-replied")
  record QuestionReplied(
      String review,
      String step,
      String agency,
      long question,
      Set<Long> files,
      Optional<Boolean> holdsInformation,
      Map<String, Value> answers)
      implements QuestionEvent {
    /** The name of the Yes or No, in forms and refusals. */
    public static final String HOLDS_INFORMATION = "holdsInformation";

    /** The answer key for who gave a reply that the business unit recorded. */
    public static final String GIVEN_BY = "agency-question-given-by";

    private static final String TEXT_PREFIX = "agency-question-reply-";

    public QuestionReplied {
      files = Set.copyOf(files);
      answers = Map.copyOf(answers);
    }

    /** Returns the answer key for a reply. Each has its own, so that it can be restricted alone. */
    public static String textKey(long question) {
      return TEXT_PREFIX + question;
    }

    public static boolean isTextKey(String key) {
      return key.startsWith(TEXT_PREFIX);
    }
  }

  /** The agency was reminded of a question. */
  @Stored("agency-question-chased")
  record QuestionChased(String review, String step, String agency, long question)
      implements QuestionEvent {}

  /** A question was given another due date. */
  @Stored("agency-question-redated")
  record QuestionRedated(String review, String step, String agency, long question, LocalDate dueOn)
      implements QuestionEvent {}

  /** A question no longer needs a reply. */
  @Stored("agency-question-withdrawn")
  record QuestionWithdrawn(String review, String step, String agency, long question)
      implements QuestionEvent {}
}
