package org.candour.web.policy;

import org.candour.application.common.command.Outcome;
import org.candour.application.policy.DraftView;

/**
 * The draft after a command, or as it stands if the command conflicted with another change. The
 * editor explains a conflict section by section, so it needs the draft in both cases.
 */
public record DraftAttempt(DraftView draft, boolean conflicted) {

  /** Turns a conflict into a result, and leaves every other failure to the form's flow. */
  public static Outcome<DraftAttempt> of(Outcome<DraftView> outcome) {
    if (outcome instanceof Outcome.Changed<DraftView> changed) {
      return new Outcome.Done<>(new DraftAttempt(changed.current(), true));
    }
    if (outcome instanceof Outcome.Done<DraftView> done) {
      return new Outcome.Done<>(new DraftAttempt(done.result(), false));
    }
    if (outcome instanceof Outcome.Refused<DraftView> refused) {
      return new Outcome.Refused<>(refused.reasons());
    }
    return outcome instanceof Outcome.KeyReused<DraftView>
        ? new Outcome.KeyReused<>()
        : new Outcome.NotFound<>("draft");
  }
}
