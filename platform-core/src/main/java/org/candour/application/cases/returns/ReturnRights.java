package org.candour.application.cases.returns;

import org.candour.application.common.request.Caller;
import org.candour.engine.assessment.AgencyReturn;

/**
 * What the reader of a case is offered on one agency's return. The validator enforces the rules.
 */
public record ReturnRights(Caller caller, AgencyReturn of) {

  /** Whether they may ask for more time or propose a colleague, while the return is owed. */
  public boolean canPropose() {
    return caller.agencies().contains(of.agency())
        && !caller.inBusinessUnit()
        && !caller.scrutineer();
  }

  /** The business unit acts for the agency only once it can see what was sent. */
  public boolean canRestrict() {
    return !caller.closed()
        && (canPropose() || (caller.canChangeCases() && of.status().isAnswered()));
  }
}
