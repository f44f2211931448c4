package org.candour.engine.ruling;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.criteria.Value;
import org.candour.journal.Basis;
import org.candour.journal.Entry;
import org.candour.journal.Happening.Erasure;
import org.candour.journal.Happening.ValuesErased;
import org.candour.rule.Reason;

/**
 * Validates the erasure of personal values. It is reserved for the business unit, which is
 * responsible for the partnership's records. It requires a reason and cannot be undone.
 */
public final class ErasureJudge {
  /** The answer key that holds the reason. */
  static final String REASON = "reason";

  private ErasureJudge() {}

  /**
   * Validates an erasure in any journal.
   *
   * @param runs whether the caller is in the business unit
   * @param journal the journal that must contain the values
   */
  public static void judge(
      ValuesErased it, boolean runs, Basis basis, List<Entry> journal, Judgement judgement) {
    if (!runs) {
      judgement.against(
          Reason.authority("Personal values are erased by the business unit.")
              .toMend("Ask the business unit to erase them, and say on what ground."));
      // Stop here, so that further errors do not reveal the journal's content to an unauthorised
      // caller.
      return;
    }
    if (basis == Basis.REPORT) {
      judgement.against(
          Reason.integrity("basis", "Values are erased here and now, not reported as erased."));
    }
    if (!(it.answers().get(REASON) instanceof Value.Text why) || why.text().isBlank()) {
      judgement.against(
          Reason.input(REASON, "Give the reason for the erasure, and who asked for it."));
    }
    if (it.erased().isEmpty() && !it.answers().containsKey(ValuesErased.DRAFTS)) {
      judgement.against(Reason.input("values", "Choose at least one answer to erase."));
    }
    Set<Erasure> seen = new HashSet<>();
    for (Erasure one : it.erased()) {
      if (!seen.add(one)) {
        judgement.against(Reason.input("values", "An answer is erased once: name each once."));
      }
      value(one, journal, judgement);
    }
  }

  private static void value(Erasure one, List<Entry> journal, Judgement judgement) {
    Optional<Value> there =
        journal.stream()
            .filter(e -> e.place() == one.place())
            .findFirst()
            .flatMap(e -> Optional.ofNullable(e.what().answers().get(one.field())));
    if (there.isEmpty()) {
      judgement.against(
          Reason.integrity(
                  "values",
                  "Entry " + one.place() + " holds no answer called “" + one.field() + "”.")
              .toMend("Choose an answer that the entry holds."));
    } else if (!(there.get() instanceof Value.Personal personal)
        || !personal.id().equals(one.value())) {
      judgement.against(
          Reason.integrity(
                  "values",
                  "“"
                      + one.field()
                      + "” in entry "
                      + one.place()
                      + " is no personal value, so it is part of the record for good.")
              .toMend("If it is wrong, correct it or take it back."));
    } else if (personal.content() instanceof Value.Erased) {
      judgement.against(
          Reason.integrity(
              "values",
              "“" + one.field() + "” in entry " + one.place() + " has been erased already."));
    }
  }
}
