package org.candour.deploy.simulation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;

/** Submits commands as a person at a page would. */
final class Attempts {
  private Attempts() {}

  /** A service would not do what a person asked. */
  static final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Refusal(String message) {
      super(message);
    }
  }

  /** A service's method that applies a command to a case. */
  interface OnCase<C, T> {
    Outcome<T> apply(TenantUser user, String reference, C command, CommandOptions options);
  }

  static <C, T> T submit(OnCase<C, T> service, TenantUser user, String reference, C command) {
    return submit(options -> service.apply(user, reference, command, options));
  }

  /** Returns the result. If a rule gives way to a reason, the person gives one. */
  static <T> T submit(Function<CommandOptions, Outcome<T>> command) {
    return submit(EntryBasis.ACT, command);
  }

  static <T> T submit(EntryBasis basis, Function<CommandOptions, Outcome<T>> command) {
    Outcome<T> outcome = command.apply(options(basis, Optional.empty()));
    if (outcome instanceof Outcome.Refused<T> refused
        && refused.reasons().stream().allMatch(Attempts::asksForReason)) {
      outcome = command.apply(options(basis, Optional.of("Agreed with the partners.")));
    }
    return result(outcome);
  }

  private static boolean asksForReason(Reason reason) {
    return reason.field().equals(Optional.of("why"))
        || reason
            .rule()
            .filter(rule -> rule.level() == Enforcement.REFUSE_UNLESS_REASON)
            .isPresent();
  }

  static CommandOptions options(EntryBasis basis, Optional<String> why) {
    return new CommandOptions(basis, Optional.empty(), why, Optional.empty(), Optional.empty())
        .confirmingMatches("These words identify nobody.");
  }

  static <T> T result(Outcome<T> outcome) {
    if (outcome instanceof Outcome.Done<T> done) {
      return done.result();
    }
    throw new Refusal(
        outcome instanceof Outcome.Refused<T> refused
            ? refused.reasons().stream().map(Reason::message).collect(Collectors.joining(" "))
            : outcome.getClass().getSimpleName());
  }

  /** Tries each choice until one is accepted, and returns it. */
  static <T> T firstAccepted(List<T> choices, Consumer<T> attempt) {
    Set<String> refusals = new TreeSet<>();
    for (T choice : choices) {
      try {
        attempt.accept(choice);
        return choice;
      } catch (Refusal refusal) {
        refusals.add(refusal.getMessage());
      }
    }
    throw new Refusal(
        choices.isEmpty() ? "There is nothing to choose from." : String.join("\n", refusals));
  }
}
