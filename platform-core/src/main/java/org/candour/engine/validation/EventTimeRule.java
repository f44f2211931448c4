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
    String when = " You gave " + proposal.happened().words() + ".";
    if (proposal.happened().start().isAfter(proposal.now())) {
      String what = act ? "An act" : "Something that is reported as having happened";
      return List.of(
          Reason.integrity("happened", what + " cannot lie in the future." + when)
              .withRemedy("Give a time that is not later than now."));
    }
    return act && proposal.happened().last().isBefore(proposal.now())
        ? List.of(
            Reason.integrity("happened", "An act happens now, not earlier." + when)
                .withRemedy("If it has already happened, record it as a report with that time."))
        : List.of();
  }
}
