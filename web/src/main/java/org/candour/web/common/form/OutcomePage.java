package org.candour.web.common.form;

import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.candour.application.common.command.Outcome;
import org.candour.domain.rule.Reason;

/**
 * Maps a command's outcome to a response. If the command failed, the form is shown again with the
 * user's input.
 */
public final class OutcomePage {
  private static final int REFUSED = 422;
  private static final int CHANGED = 409;

  private OutcomePage() {}

  /**
   * Returns the response for an outcome.
   *
   * @param onFailure shows the form again with the given status and reasons
   */
  public static <T> Response of(
      Outcome<T> outcome,
      Function<T, Response> onSuccess,
      BiFunction<Integer, List<Reason>, Response> onFailure) {
    if (outcome instanceof Outcome.Done<T> done) {
      return onSuccess.apply(done.result());
    }
    return onFailure.apply(
        outcome instanceof Outcome.Refused<T> ? REFUSED : CHANGED, refusalReasons(outcome));
  }

  /** Returns the reasons why a command was not executed, or none if it was. */
  public static List<Reason> refusalReasons(Outcome<?> outcome) {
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

  private static Reason changed() {
    return stale("This changed while you had it open, so your answers have not been saved.")
        .withRemedy(
            "Your answers are still here. Check them against the latest details and send them again.");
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
