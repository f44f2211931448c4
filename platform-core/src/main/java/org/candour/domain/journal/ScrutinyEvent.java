package org.candour.domain.journal;

import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** A scrutineer's note on a case, a disagreement with a decision, or the response to either. */
public sealed interface ScrutinyEvent extends JournalEvent {
  /**
   * A scrutineer's note on a case. It is not binding, but a challenge must be answered.
   *
   * @param about empty if it concerns the whole case
   */
  @Stored("scrutiny-noted")
  record ScrutinyNoted(Note note, Optional<ChallengeSubject> about, Map<String, Value> answers)
      implements ScrutinyEvent {
    /** The answer key for the text of a note or of a response to one. */
    public static final String TEXT = "text";

    /** The kind of note. */
    public enum Note {
      OBSERVATION,
      CHALLENGE,
      FINDING
    }

    public ScrutinyNoted {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * A scrutineer's challenge was answered.
   *
   * @param sequence the sequence number of the challenge
   */
  @Stored("challenge-answered")
  record ChallengeAnswered(@Stored("place") long sequence, Map<String, Value> answers)
      implements ScrutinyEvent {
    public ChallengeAnswered {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * An auditor or the national Panel disagreed with a decision. It needs an answer, but blocks
   * nothing.
   *
   * @param audit the reference of the audit whose report raised it; empty if the national Panel did
   */
  @Stored("decision-challenged")
  record DecisionChallenged(
      String review, String step, Optional<String> audit, Map<String, Value> answers)
      implements ScrutinyEvent {
    public DecisionChallenged {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * A disagreement was answered by sending its decision back to be made again.
   *
   * @param sequence the sequence number of the challenge
   */
  @Stored("decision-reopened")
  record DecisionReopened(
      String review, String step, @Stored("place") long sequence, Map<String, Value> answers)
      implements ScrutinyEvent {
    public DecisionReopened {
      answers = Map.copyOf(answers);
    }
  }
}
