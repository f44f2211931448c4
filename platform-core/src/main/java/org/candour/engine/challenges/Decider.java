package org.candour.engine.challenges;

import java.util.Optional;
import java.util.function.Predicate;
import org.candour.domain.tenancy.PersonId;

/**
 * Who answers a disagreement with a decision.
 *
 * @param name the group or role that owes the answer, as used in a sentence
 * @param person who has the task; empty if the business unit has it
 */
public record Decider(String name, Optional<PersonId> person) {
  static final Decider BUSINESS_UNIT = new Decider("the business unit", Optional.empty());

  /** Whether the business unit records the answer for a group. */
  public boolean isGroup() {
    return person.isEmpty() && !equals(BUSINESS_UNIT);
  }

  /** Returns the business unit instead of a person who cannot open the case. */
  public Decider among(Predicate<PersonId> canOpen) {
    return person.filter(canOpen.negate()).isPresent() ? BUSINESS_UNIT : this;
  }
}
