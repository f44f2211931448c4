package org.candour.application.common.command;

import java.util.Optional;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.time.EventTime;
import org.candour.engine.validation.Strictness;

/**
 * The options that accompany a command.
 *
 * @param happened when the event took place; empty means now
 * @param why the reason for overriding a rule that requires one
 * @param seen the version tag of the view the user acted on, for optimistic locking; empty if there
 *     was none
 * @param key the idempotency key, scoped to partnership, person and operation
 * @param strictness which requirements refuse the command
 * @param matchReason why text that the disclosure check matches can be shared
 */
public record CommandOptions(
    EntryBasis basis,
    Optional<EventTime> happened,
    Optional<String> why,
    Optional<String> seen,
    Optional<String> key,
    Strictness strictness,
    Optional<String> matchReason) {

  /** Creates options under which every requirement applies. */
  public CommandOptions(
      EntryBasis basis,
      Optional<EventTime> happened,
      Optional<String> why,
      Optional<String> seen,
      Optional<String> key) {
    this(basis, happened, why, seen, key, Strictness.FULL, Optional.empty());
  }

  /** Returns the options for an act performed now. */
  public static CommandOptions now() {
    return new CommandOptions(
        EntryBasis.ACT, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Returns a copy with the given version tag. */
  public CommandOptions withVersionTag(String tag) {
    return new CommandOptions(basis, happened, why, Optional.of(tag), key, strictness, matchReason);
  }

  public CommandOptions with(Strictness other) {
    return new CommandOptions(basis, happened, why, seen, key, other, matchReason);
  }

  /** Returns a copy for a route that no lenient API version has. */
  public CommandOptions withoutGaps() {
    return allowsGaps() ? with(Strictness.PARTIAL) : this;
  }

  /** Returns a copy for an act to which the requirements of release 1.0.0 have always applied. */
  public CommandOptions atLeastStrict() {
    return with(strictness.includes(Strictness.STRICT) ? strictness : Strictness.STRICT);
  }

  /** Whether a missing document or newly required answer is flagged instead of refused. */
  public boolean allowsGaps() {
    return strictness == Strictness.LENIENT;
  }

  /** Returns a copy that confirms matches for this reason, unless it is blank. */
  public CommandOptions confirmingMatches(String reason) {
    return new CommandOptions(
        basis,
        happened,
        why,
        seen,
        key,
        strictness,
        Optional.of(reason.strip()).filter(text -> !text.isEmpty()));
  }

  /** Applies {@code namesChecked}, by which a released client confirms matches without a reason. */
  public CommandOptions withNamesChecked(boolean checked) {
    return checked && matchReason.isEmpty() && !strictness.includes(Strictness.STRICT)
        ? confirmingMatches("Confirmed through the API without a reason.")
        : this;
  }

  /** Whether a released client reports a past event without its date. */
  public boolean isUndated() {
    return basis == EntryBasis.REPORT
        && happened.isEmpty()
        && !strictness.includes(Strictness.STRICT);
  }

  /** Returns a copy that records the event on behalf of whoever did it, at this time. */
  public CommandOptions reportedAt(EventTime time) {
    return new CommandOptions(
        EntryBasis.REPORT, Optional.of(time), why, seen, key, strictness, matchReason);
  }

  /** Returns the options for a further act that the same command makes now. */
  public CommandOptions forFollowUp() {
    return new CommandOptions(
        EntryBasis.ACT,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        strictness,
        matchReason);
  }

  /** Returns a copy with another idempotency key. */
  public CommandOptions withKey(Optional<String> other) {
    return new CommandOptions(basis, happened, why, seen, other, strictness, matchReason);
  }
}
