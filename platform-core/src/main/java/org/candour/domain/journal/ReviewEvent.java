package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** An event that opens a case or review, records its facts or sets either aside. */
public sealed interface ReviewEvent extends JournalEvent {
  /** A case was opened for an incident and its subjects. */
  @Stored("case-opened")
  record CaseOpened(String reference, Optional<PersonId> lead) implements ReviewEvent {
    /** Opens a case that starts with no lead officer. */
    public CaseOpened(String reference) {
      this(reference, Optional.empty());
    }
  }

  /** Facts were recorded, or marked as not known. */
  @Stored("facts-recorded")
  record FactsRecorded(Map<String, Value> answers) implements ReviewEvent {
    public FactsRecorded {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * A referral was received and a review of this type began. The event time is when the referral
   * was received.
   *
   * @param countsWaits whether it is held to the national Panel's date after a late referral, and
   *     counts the wait to open a next review; false in a review that an earlier release opened
   * @param decidedAt the sequence number of the decision that called for it, if it starts with a
   *     referral of its own. Its limits then count from that decision
   */
  @Stored("review-opened")
  record ReviewOpened(
      String review,
      String type,
      String agency,
      Map<String, Value> answers,
      boolean countsWaits,
      Optional<Long> decidedAt)
      implements ReviewEvent {
    /** The id of the review that begins a case. */
    public static final String FIRST = "review-1";

    /** The answer key for the reference that a review had before it was added to the service. */
    public static final String OWN_REFERENCE = "earlier-own-reference";

    public ReviewOpened {
      answers = Map.copyOf(answers);
    }

    /** Creates an opening that counts from its own time. */
    public ReviewOpened(String review, String type, String agency, Map<String, Value> answers) {
      this(review, type, agency, answers, true, Optional.empty());
    }

    /** Returns a copy that counts from a decision, if there is one. */
    public ReviewOpened countingFrom(Optional<Long> decision) {
      return new ReviewOpened(review, type, agency, answers, countsWaits, decision);
    }
  }

  /**
   * The case was opened by mistake. It stays in the audit trail, but nothing more is due.
   *
   * @param instead the reference of the case that it duplicates, if any
   */
  @Stored("case-set-aside")
  record CaseVoided(Optional<String> instead, Map<String, Value> answers) implements ReviewEvent {
    public CaseVoided {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * The case was a duplicate, and its referral has joined another case. Its referrer reads this
   * entry, so it neither names that case nor says that there is one. The link between the two does.
   */
  @Stored("referral-taken-on")
  record ReferralTakenOn() implements ReviewEvent {}

  /**
   * One review was ended early, and the rest of the case goes on. It is left out of the figures.
   *
   * @param instead the review that replaces it; empty if it was opened by mistake
   */
  @Stored("review-set-aside")
  record ReviewEndedEarly(String review, Optional<String> instead, Map<String, Value> answers)
      implements ReviewEvent {
    public ReviewEndedEarly {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * A review continues an earlier one's referral, and keeps its date.
   *
   * @param from the review that it replaces, or whose decision it carries out
   * @param decidedAs its own outcome, as which it reads that decision; empty for a replacement
   */
  @Stored("review-continued")
  record ReviewContinued(String review, String from, Optional<String> decidedAs)
      implements ReviewEvent {}

  /**
   * Another area agreed to lead the case, so none of its steps is owed here any more.
   *
   * @param agreed the day on which that area agreed
   */
  @Stored("case-passed-on")
  record CasePassedOn(LocalDate agreed, Map<String, Value> answers) implements ReviewEvent {
    /** The answer key for the area's name. */
    public static final String AREA = "passed-to";

    /** The answer key for the reference that the area gave the case, if it has given one. */
    public static final String REFERENCE = "passed-to-reference";

    public CasePassedOn {
      answers = Map.copyOf(answers);
    }
  }
}
