package org.candour.engine.assessment;

import java.util.Optional;
import java.util.Set;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.TimeLimitCalculator.Anchored;

/**
 * The start of the time allowed for a notice that a later death raised. The case's own dates also
 * time the review, so they stay as they were.
 *
 * @param ownDates the facts that date this death, from which a limit still counts
 */
record DeathAnchor(EventTime known, long sequence, Set<String> ownDates) {
  static final String NAME = "the death became known";

  /** Returns the time to count from instead of an anchor that belongs to the earlier incident. */
  Optional<Anchored> replacing(DeadlineAnchor anchor, Optional<Anchored> usual) {
    boolean earlier =
        usual
            .map(at -> at.when().start().isBefore(known.start()))
            .orElseGet(() -> anchor.parts().anyMatch(DeadlineAnchor.FactDate.class::isInstance));
    return earlier && anchor.parts().allMatch(this::isReplaceable)
        ? Optional.of(new Anchored(known, sequence))
        : Optional.empty();
  }

  private boolean isReplaceable(DeadlineAnchor part) {
    return part instanceof DeadlineAnchor.FactDate date
        ? !ownDates.contains(date.fact())
        : part instanceof DeadlineAnchor.Referral || part instanceof DeadlineAnchor.StepMet;
  }
}
