package org.candour.domain.journal;

import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** A retention event for one record: a case, a body's meeting or a person. */
public sealed interface RetentionEvent extends JournalEvent {
  /** The answer key for the reason. */
  String REASON = "reason";

  /** Returns the meeting, for an event in a body's journal. */
  Optional<String> meeting();

  /** Returns the person, for an event in a partnership's journal. */
  Optional<PersonId> person();

  /** A hold was placed. Nothing in the record is erased until it is lifted. */
  @Stored("hold-placed")
  record HoldPlaced(Optional<String> meeting, Optional<PersonId> person, Map<String, Value> answers)
      implements RetentionEvent {
    public HoldPlaced {
      answers = Map.copyOf(answers);
    }
  }

  /** The hold on the record was lifted. */
  @Stored("hold-lifted")
  record HoldLifted(Optional<String> meeting, Optional<PersonId> person, Map<String, Value> answers)
      implements RetentionEvent {
    public HoldLifted {
      answers = Map.copyOf(answers);
    }
  }

  /** The record's retention period ended. The next entry erases its personal data. */
  @Stored("retention-ended")
  record RetentionEnded(Optional<String> meeting, Optional<PersonId> person)
      implements RetentionEvent {}
}
