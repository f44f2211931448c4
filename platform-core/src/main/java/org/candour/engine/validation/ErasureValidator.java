package org.candour.engine.validation;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.ErasureEvent.Erasure;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.rule.Reason;

/**
 * Validates the erasure of personal values. It is reserved for the business unit, which is
 * responsible for the partnership's records. It requires a reason and cannot be undone.
 */
public final class ErasureValidator {
  /** The answer key that holds the reason. */
  static final String REASON = "reason";

  private ErasureValidator() {}

  /**
   * Validates an erasure in any journal.
   *
   * @param isBusinessUnit whether the caller is in the business unit
   * @param journal the journal that must contain the values
   */
  public static void validate(
      ValuesErased valuesErased,
      boolean isBusinessUnit,
      EntryBasis basis,
      List<JournalEntry> journal,
      ValidationResult result) {
    if (!isBusinessUnit) {
      result.addViolation(
          Reason.authority("Only the business unit can erase personal information.")
              .withRemedy("Ask the business unit to erase it, and tell them why."));
      // Stop here, so that further errors do not reveal the journal's content to an unauthorised
      // caller.
      return;
    }
    if (basis == EntryBasis.REPORT) {
      result.addViolation(
          Reason.integrity("basis", "An erasure cannot be recorded as a past event."));
    }
    if (!(valuesErased.answers().get(REASON) instanceof Value.Text why) || why.text().isBlank()) {
      result.addViolation(
          Reason.input(REASON, "Enter the reason for the erasure and who requested it."));
    }
    if (valuesErased.erased().isEmpty()
        && !valuesErased.answers().containsKey(ValuesErased.DRAFTS)) {
      result.addViolation(Reason.input("values", "Select at least one answer to erase."));
    }
    Set<Erasure> seen = new HashSet<>();
    for (Erasure erasure : valuesErased.erased()) {
      if (!seen.add(erasure)) {
        result.addViolation(Reason.input("values", "Select each answer only once."));
      }
      validateValue(erasure, journal, result);
    }
  }

  private static void validateValue(
      Erasure erasure, List<JournalEntry> journal, ValidationResult result) {
    Optional<Value> stored =
        journal.stream()
            .filter(e -> e.sequence() == erasure.place())
            .findFirst()
            .flatMap(e -> Optional.ofNullable(e.event().answers().get(erasure.field())));
    if (stored.isEmpty()) {
      result.addViolation(
          Reason.integrity(
                  "values",
                  "Entry " + erasure.place() + " has no answer called “" + erasure.field() + "”.")
              .withRemedy("Select one of the answers in the entry."));
    } else if (!(stored.get() instanceof Value.Personal personal)
        || !personal.id().equals(erasure.value())) {
      result.addViolation(
          Reason.integrity(
                  "values",
                  "“"
                      + erasure.field()
                      + "” in entry "
                      + erasure.place()
                      + " is not personal information, so it cannot be erased.")
              .withRemedy("If it is wrong, correct or withdraw it."));
    } else if (personal.content() instanceof Value.Erased) {
      result.addViolation(
          Reason.integrity(
              "values",
              "“"
                  + erasure.field()
                  + "” in entry "
                  + erasure.place()
                  + " has already been erased."));
    }
  }
}
