package org.candour.config.example;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import org.candour.config.error.SourceLocation;
import org.candour.domain.time.EventTime;

/**
 * One action in an example.
 *
 * @param at when it is performed and recorded; empty for the time of the previous action
 * @param by who performs it; empty for a person who owns it
 * @param happened when it took place, if it is reported afterwards
 * @param why the reason given for overriding a rule
 * @param review the review type; empty for the example's own
 * @param officeClosed the partnership's own non-working days that apply from this action on
 */
record ExampleAction(
    SourceLocation location,
    Optional<Instant> at,
    Optional<String> by,
    Optional<EventTime> happened,
    Optional<String> why,
    Optional<String> review,
    ExampleCommand command,
    Set<LocalDate> officeClosed) {
  /** Creates an action that closes the office on no further days. */
  ExampleAction(
      SourceLocation location,
      Optional<Instant> at,
      Optional<String> by,
      Optional<EventTime> happened,
      Optional<String> why,
      Optional<String> review,
      ExampleCommand command) {
    this(location, at, by, happened, why, review, command, Set.of());
  }

  /** Returns the action for what a user does first: done now, and without a reason to depart. */
  ExampleAction preparation() {
    return new ExampleAction(location, at, by, Optional.empty(), Optional.empty(), review, command);
  }

  /**
   * Agencies are often involved early only to set the scene, for which a user would give a reason.
   */
  ExampleAction asSetup() {
    return command instanceof ExampleCommand.Involve && why.isEmpty()
        ? new ExampleAction(
            location,
            at,
            by,
            happened,
            Optional.of("To set up the example."),
            review,
            command,
            officeClosed)
        : this;
  }
}
