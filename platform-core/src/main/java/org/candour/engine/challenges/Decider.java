package org.candour.engine.challenges;

import java.util.Optional;
import java.util.function.Predicate;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;

/**
 * Who answers a disagreement with a decision.
 *
 * @param owner the group or role that owes the answer; empty if the business unit does
 * @param person who has the task; empty if the business unit has it
 */
public record Decider(Optional<Owner> owner, Optional<PersonId> person) {
  static final Decider BUSINESS_UNIT = new Decider(Optional.empty(), Optional.empty());

  /** Returns who owes the answer, as used in a sentence. */
  public String name() {
    return owner.map(Owner::displayText).orElse("the business unit");
  }

  /** Whether the business unit records the answer for a group. */
  public boolean isGroup() {
    return person.isEmpty() && !equals(BUSINESS_UNIT);
  }

  /** Returns the business unit instead of a person who cannot open the case. */
  public Decider among(Predicate<PersonId> canOpen) {
    return person.filter(canOpen.negate()).isPresent() ? BUSINESS_UNIT : this;
  }
}
