package org.candour.casework.command;

import java.util.Optional;
import org.candour.journal.Basis;
import org.candour.time.When;

/**
 * The options that accompany a command.
 *
 * @param happened when the event took place; empty means now
 * @param why the reason for overriding a rule that requires one
 * @param seen the version tag of the view the user acted on, for optimistic locking; empty if there
 *     was none
 * @param key the idempotency key, scoped to partnership, person and operation
 */
public record Terms(
    Basis basis,
    Optional<When> happened,
    Optional<String> why,
    Optional<String> seen,
    Optional<String> key) {
  /** Returns the options for an act performed now. */
  public static Terms now() {
    return new Terms(
        Basis.ACT, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Returns a copy with the given version tag. */
  public Terms having(String tag) {
    return new Terms(basis, happened, why, Optional.of(tag), key);
  }
}
