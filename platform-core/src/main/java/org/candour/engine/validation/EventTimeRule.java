package org.candour.engine.validation;

import java.util.List;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.rule.Reason;

/**
 * Validates the time of an event. An act happens now, or today if only the date is known. Anything
 * earlier, including the receipt of a referral, must be a report.
 */
public final class EventTimeRule {
  private EventTimeRule() {}

  public static List<Reason> check(Proposal proposal) {
    boolean act = proposal.basis() == EntryBasis.ACT;
    String when = " You entered " + proposal.happened().displayText() + ".";
    if (proposal.happened().start().isAfter(proposal.now())) {
      String label = act ? "The date and time" : "The date it happened";
      return List.of(
          Reason.integrity("happened", label + " must not be in the future." + when)
              .withRemedy("Enter the date and time it happened."));
    }
    return act && proposal.happened().last().isBefore(proposal.now())
        ? List.of(
            Reason.integrity(
                    "happened",
                    "You cannot enter an earlier time for something you are doing now." + when)
                .withRemedy(
                    "If it has already happened, record it as a past event with that date"
                        + " and time."))
        : List.of();
  }
}
