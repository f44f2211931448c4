package org.candour.domain.journal;

import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/**
 * A change to the family and household of a case's subject. Every answer is stored as personal
 * data, whatever its type.
 */
public sealed interface FamilyEvent extends JournalEvent {
  /** Returns the id of the person concerned, which is unique within the case. */
  String member();

  /** A relative or member of the household was added. */
  @Stored("relative-added")
  record RelativeAdded(String member, Map<String, Value> answers) implements FamilyEvent {
    public RelativeAdded {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * Details of a relative or of the subject were changed.
   *
   * @param answers only the changed details; "not known" clears one
   */
  @Stored("family-member-changed")
  record FamilyMemberChanged(String member, Map<String, Value> answers) implements FamilyEvent {
    public FamilyMemberChanged {
      answers = Map.copyOf(answers);
    }
  }

  /** A relative was removed. Their details stay in the journal until they are erased. */
  @Stored("relative-removed")
  record RelativeRemoved(String member) implements FamilyEvent {}

  /**
   * A relative was made a further subject of the review, or their facts were changed.
   *
   * @param answers only the changed facts
   */
  @Stored("subject-recorded")
  record SubjectRecorded(String member, Map<String, Value> answers) implements FamilyEvent {
    public SubjectRecorded {
      answers = Map.copyOf(answers);
    }
  }

  /** A further subject was recorded in error. They stay in the family. */
  @Stored("subject-withdrawn")
  record SubjectWithdrawn(String member) implements FamilyEvent {}
}
