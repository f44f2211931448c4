package org.candour.domain.journal;

import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** An event that opens a case or review, records its facts or sets the case aside. */
public sealed interface ReviewEvent extends JournalEvent {
  /** A case was opened for an incident and its subjects. */
  @Stored("case-opened")
  record CaseOpened(String reference) implements ReviewEvent {}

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
   */
  @Stored("review-opened")
  record ReviewOpened(String review, String type, String agency, Map<String, Value> answers)
      implements ReviewEvent {
    /** The answer key for the reference that a review had before it was added to the service. */
    public static final String OWN_REFERENCE = "earlier-own-reference";

    public ReviewOpened {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * The case was opened by mistake. It stays in the audit trail, but nothing more is due.
   *
   * @param instead the reference of the case that it duplicates, if any
   */
  @Stored("case-set-aside")
  record CaseSetAside(Optional<String> instead, Map<String, Value> answers) implements ReviewEvent {
    public CaseSetAside {
      answers = Map.copyOf(answers);
    }
  }
}
