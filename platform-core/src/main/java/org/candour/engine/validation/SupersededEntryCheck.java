package org.candour.engine.validation;

import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.DecisionEvent.DisagreementSettled;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.ReviewStepKey;

/**
 * Checks whether an entry without effect has been superseded by a later, effective entry for the
 * same step.
 */
public record SupersededEntryCheck(Journal journal) {
  public boolean isSuperseded(KnownEntry before) {
    return journal.known().stream()
        .anyMatch(
            k ->
                k.sequence() > before.sequence()
                    && k.isActive()
                    && same(k.event(), before.event()));
  }

  private static boolean same(JournalEvent event, JournalEvent other) {
    boolean sameStep =
        ReviewStepKey.from(event).isPresent()
            && ReviewStepKey.from(event).equals(ReviewStepKey.from(other));
    if (event instanceof StepDone a && other instanceof StepDone b) {
      return sameStep && a.agency().equals(b.agency());
    }
    return sameStep && (event.getClass() == other.getClass() || (decides(event) && decides(other)));
  }

  private static boolean decides(JournalEvent event) {
    return event instanceof DecisionMade || event instanceof DisagreementSettled;
  }
}
