package org.candour.application.command;

import java.util.Optional;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.time.EventTime;

/**
 * The options that accompany a command.
 *
 * @param happened when the event took place; empty means now
 * @param why the reason for overriding a rule that requires one
 * @param seen the version tag of the view the user acted on, for optimistic locking; empty if there
 *     was none
 * @param key the idempotency key, scoped to partnership, person and operation
 * @param allowsGaps whether the client predates the newer requirements, so that a missing one is
 *     flagged instead of refused
 */
public record CommandOptions(
    EntryBasis basis,
    Optional<EventTime> happened,
    Optional<String> why,
    Optional<String> seen,
    Optional<String> key,
    boolean allowsGaps) {

  /** Creates options under which every requirement applies. */
  public CommandOptions(
      EntryBasis basis,
      Optional<EventTime> happened,
      Optional<String> why,
      Optional<String> seen,
      Optional<String> key) {
    this(basis, happened, why, seen, key, false);
  }

  /** Returns the options for an act performed now. */
  public static CommandOptions now() {
    return new CommandOptions(
        EntryBasis.ACT, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Returns a copy with the given version tag. */
  public CommandOptions withVersionTag(String tag) {
    return new CommandOptions(basis, happened, why, Optional.of(tag), key, allowsGaps);
  }

  /** Returns a copy that allows gaps, or does not. */
  public CommandOptions allowingGaps(boolean allowed) {
    return new CommandOptions(basis, happened, why, seen, key, allowed);
  }
}
