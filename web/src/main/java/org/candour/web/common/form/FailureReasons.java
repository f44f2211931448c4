package org.candour.web.common.form;

import jakarta.ws.rs.NotFoundException;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.Outcome;
import org.candour.domain.rule.Reason;

/** Why a submission was not carried out, in words for its sender. */
public final class FailureReasons {

  private static final String SEND_AGAIN =
      "Your answers are still here. Check them against the latest details and send them again.";

  private FailureReasons() {}

  /** Returns the reasons why a command was not executed, or none if it was. */
  public static List<Reason> of(Outcome<?> outcome) {
    if (outcome instanceof Outcome.Done<?>) {
      return List.of();
    }
    if (outcome instanceof Outcome.Refused<?> refused) {
      return refused.reasons();
    }
    if (outcome instanceof Outcome.Changed<?>) {
      return List.of(changed());
    }
    if (outcome instanceof Outcome.KeyReused<?>) {
      return List.of(keyReused());
    }
    throw new NotFoundException();
  }

  static Reason missingVersion() {
    return stale(
            "We could not check whether this page was up to date, so nothing has been saved yet.")
        .withRemedy(SEND_AGAIN);
  }

  private static Reason changed() {
    return stale("This changed while you had it open, so your answers have not been saved.")
        .withRemedy(SEND_AGAIN);
  }

  private static Reason keyReused() {
    return stale("You have already sent this form with different answers, which were saved.")
        .withRemedy("Send it again only if you want to make another entry.");
  }

  private static Reason stale(String message) {
    return new Reason(
        Reason.Kind.STALE, message, Optional.empty(), Optional.empty(), Optional.empty());
  }
}
