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
}
