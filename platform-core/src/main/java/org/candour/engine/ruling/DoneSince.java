package org.candour.engine.ruling;

import java.util.List;
import org.candour.journal.Happening;
import org.candour.journal.Happening.DecisionMade;
import org.candour.journal.Happening.DisagreementSettled;
import org.candour.journal.Happening.StepDone;
import org.candour.journal.StepOf;

/**
 * Checks whether an entry without effect has been superseded by a later, effective entry for the
 * same step.
 */
public record DoneSince(List<KnownEntry> all) {
  public boolean is(KnownEntry before) {
    return all.stream()
        .anyMatch(k -> k.place() > before.place() && k.stands() && same(k.what(), before.what()));
  }

  private static boolean same(Happening one, Happening other) {
    boolean sameStep = StepOf.in(one).isPresent() && StepOf.in(one).equals(StepOf.in(other));
    if (one instanceof StepDone a && other instanceof StepDone b) {
      return sameStep && a.agency().equals(b.agency());
    }
    return sameStep && (one.getClass() == other.getClass() || (decides(one) && decides(other)));
  }

  private static boolean decides(Happening what) {
    return what instanceof DecisionMade || what instanceof DisagreementSettled;
  }
}
