package org.candour.engine.protections;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.engine.family.FamilyFields;

/**
 * One person's "Do not contact" mark and safety warning, and whether their address is hidden.
 *
 * @param inForce those of {@link WarnedAddresses#WARNINGS} that they have
 * @param answer the answer to {@link FamilyFields#HIDE_ADDRESS}; empty if none is in force
 */
public record PersonWarnings(Set<String> inForce, Optional<Boolean> answer) {
  public static final PersonWarnings NONE = new PersonWarnings(Set.of(), Optional.empty());

  public PersonWarnings {
    inForce = Set.copyOf(inForce);
  }

  /** Whether some details give a mark or warning, and leave the question about the address open. */
  public static boolean needsAnswer(Map<String, Value> details) {
    PersonWarnings given = NONE.after(details);
    return !given.inForce.isEmpty() && given.answer.isEmpty();
  }

  /**
   * Applies the details of a later entry. A "no" was not given about a later mark or warning, so
   * that clears it. An erased answer means yes.
   */
  public PersonWarnings after(Map<String, Value> details) {
    Set<String> warnings = new HashSet<>(inForce);
    Optional<Boolean> hide = answer;
    for (String field : WarnedAddresses.WARNINGS) {
      Value value = details.get(field);
      if (value != null && WarnedAddresses.warns(value.open())) {
        warnings.add(field);
        hide = hide.filter(yes -> yes);
      } else if (value != null) {
        warnings.remove(field);
      }
    }
    Value given = details.get(FamilyFields.HIDE_ADDRESS);
    if (given != null) {
      hide =
          Optional.of(given.open())
              .filter(value -> !(value instanceof Value.NotKnown))
              .map(WarnedAddresses::warns);
    }
    return new PersonWarnings(warnings, hide);
  }

  /** Unanswered, a mark or warning hides the address. */
  public boolean hidesAddress() {
    return answer.orElse(!inForce.isEmpty());
  }

  /** Whether they have a mark, a warning or a hidden address. */
  public boolean any() {
    return !inForce.isEmpty() || hidesAddress();
  }
}
