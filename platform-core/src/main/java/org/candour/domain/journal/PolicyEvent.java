package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.Map;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** An event about a version of a partnership's policy. */
public sealed interface PolicyEvent extends JournalEvent {
  /**
   * A policy version was submitted for approval.
   *
   * @param from its proposed effective date
   * @param text the SHA-256 of the text to be published, in hex
   * @param writers all authors of the draft, none of whom may approve it
   */
  @Stored("policy-sent")
  record PolicySubmitted(int version, LocalDate from, String text, Set<PersonId> writers)
      implements PolicyEvent {
    public PolicySubmitted {
      writers = Set.copyOf(writers);
    }
  }

  /** The policy text with exactly this hash was approved, and so published. */
  @Stored("policy-approved")
  record PolicyApproved(int version, String text) implements PolicyEvent {}

  /** A submitted policy was returned for changes. The reason is the answer {@link #REASON}. */
  @Stored("policy-returned")
  record PolicyReturned(int version, String text, Map<String, Value> answers)
      implements PolicyEvent {
    /** The answer key for the reason. */
    public static final String REASON = "reason";

    public PolicyReturned {
      answers = Map.copyOf(answers);
    }
  }

  /** A published version was withdrawn before its effective date. The reason is an answer. */
  @Stored("policy-withdrawn")
  record PolicyWithdrawn(int version, String text, Map<String, Value> answers)
      implements PolicyEvent {
    public PolicyWithdrawn {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * The partnership confirmed the interpretation of a rule whose source is unclear.
   *
   * @param reading the interpretation, as worded in the policy on that day
   */
  @Stored("reading-confirmed")
  record InterpretationConfirmed(String rule, String reading) implements PolicyEvent {}
}
