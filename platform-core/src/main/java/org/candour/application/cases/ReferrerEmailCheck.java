package org.candour.application.cases;

import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.RollbackException;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.rule.Reason;
import org.candour.engine.people.WorkEmailAddress;

/** Checks the referrer's email address in a referral's answers, if they have one. */
public final class ReferrerEmailCheck {
  private ReferrerEmailCheck() {}

  public static Optional<Reason> of(Map<String, Value> answers) {
    return Referrer.detail(answers, Referrer.EMAIL)
        .filter(address -> !WorkEmailAddress.isValid(address))
        .map(address -> Reason.input(Referrer.EMAIL, WorkEmailAddress.WRONG));
  }

  public static void require(Map<String, Value> answers) {
    RollbackException.refuseIfAny(of(answers));
  }
}
