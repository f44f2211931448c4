package org.candour.domain.journal;

import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** A scrutineer's note on a case, or the response to one. */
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
}
