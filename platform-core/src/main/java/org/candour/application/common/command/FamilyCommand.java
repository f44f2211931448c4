package org.candour.application.common.command;

import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** A command on the family and household of a case's subject. */
public sealed interface FamilyCommand extends CaseCommand {
  /** Adds a relative or a member of the household. */
  @Stored("AddRelative")
  @CommandLabel("Add a family member")
  record AddRelative(Map<String, Value> details) implements FamilyCommand {}

  /** Changes the given details of a relative or of the subject. "Not known" clears a detail. */
  @Stored("ChangeFamilyMember")
  @CommandLabel("Change a family member’s details")
  record ChangeFamilyMember(String member, Map<String, Value> details) implements FamilyCommand {}

  /** Removes a relative. */
  @Stored("RemoveRelative")
  @CommandLabel("Remove a family member")
  record RemoveRelative(String member) implements FamilyCommand {}

  /** Makes a relative a subject of the review, or changes the given facts of one who is. */
  @Stored("RecordSubject")
  @CommandLabel("Record a further subject")
  record RecordSubject(String member, Map<String, Value> facts) implements FamilyCommand {}

  /** Corrects the record: this relative is not a subject of the review. */
  @Stored("WithdrawSubject")
  @CommandLabel("Withdraw a further subject")
  record WithdrawSubject(String member) implements FamilyCommand {}

  /**
   * Records a subject's death. The command is dated when the death became known.
   *
   * @param kind the policy's coded answer, if several mean a death
   */
  @Stored("RecordDeath")
  @CommandLabel("Record a death")
  record RecordDeath(String member, Optional<Value> diedOn, Optional<String> kind)
      implements FamilyCommand {}

  /** Corrects the record: this subject has not died. */
  @Stored("WithdrawDeath")
  @CommandLabel("Withdraw the record of a death")
  record WithdrawDeath(String member) implements FamilyCommand {}
}
