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
      ValidationResult judgement) {
    if (!isBusinessUnit) {
      judgement.addViolation(
          Reason.authority("Personal values are erased by the business unit.")
              .withRemedy("Ask the business unit to erase them, and say on what ground."));
      // Stop here, so that further errors do not reveal the journal's content to an unauthorised
      // caller.
      return;
    }
    if (basis == EntryBasis.REPORT) {
      judgement.addViolation(
          Reason.integrity("basis", "Values are erased here and now, not reported as erased."));
    }
    if (!(valuesErased.answers().get(REASON) instanceof Value.Text why) || why.text().isBlank()) {
      judgement.addViolation(
          Reason.input(REASON, "Give the reason for the erasure, and who asked for it."));
    }
    if (valuesErased.erased().isEmpty()
        && !valuesErased.answers().containsKey(ValuesErased.DRAFTS)) {
      judgement.addViolation(Reason.input("values", "Choose at least one answer to erase."));
    }
    Set<Erasure> seen = new HashSet<>();
    for (Erasure erasure : valuesErased.erased()) {
      if (!seen.add(erasure)) {
        judgement.addViolation(Reason.input("values", "An answer is erased once: name each once."));
      }
      validateValue(erasure, journal, judgement);
    }
  }

  private static void validateValue(
      Erasure erasure, List<JournalEntry> journal, ValidationResult judgement) {
    Optional<Value> stored =
        journal.stream()
            .filter(e -> e.place() == erasure.place())
            .findFirst()
            .flatMap(e -> Optional.ofNullable(e.what().answers().get(erasure.field())));
    if (stored.isEmpty()) {
      judgement.addViolation(
          Reason.integrity(
                  "values",
                  "Entry " + erasure.place() + " holds no answer called “" + erasure.field() + "”.")
              .withRemedy("Choose an answer that the entry holds."));
    } else if (!(stored.get() instanceof Value.Personal personal)
        || !personal.id().equals(erasure.value())) {
      judgement.addViolation(
          Reason.integrity(
                  "values",
                  "“"
                      + erasure.field()
                      + "” in entry "
                      + erasure.place()
                      + " is no personal value, so it is part of the record for good.")
              .withRemedy("If it is wrong, correct it or take it back."));
    } else if (personal.content() instanceof Value.Erased) {
      judgement.addViolation(
          Reason.integrity(
              "values",
              "“"
                  + erasure.field()
                  + "” in entry "
                  + erasure.place()
                  + " has been erased already."));
    }
  }
}
