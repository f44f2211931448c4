package org.candour.application.common.command;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.domain.rule.Reason;

/** The result of a command. Commands are atomic. */
public sealed interface Outcome<T> {
  /**
   * The command succeeded.
   *
   * @param wordsWithheld whether its author is to be told that some words that it saved will be
   *     withheld from other readers
   */
  record Done<T>(T result, boolean wordsWithheld) implements Outcome<T> {
    public Done(T result) {
      this(result, false);
    }
  }

  /** The command was refused, with every reason. The refusal itself is recorded. */
  record Refused<T>(List<Reason> reasons) implements Outcome<T> {
    public Refused {
      reasons = List.copyOf(reasons);
    }
  }

  /** The target does not exist for this user. This does not reveal whether it exists for others. */
  record NotFound<T>(String description) implements Outcome<T> {}

  /** The target changed after the user read it. Carries the current state. */
  record Changed<T>(T current) implements Outcome<T> {}

  /** The idempotency key was already used for a different request. */
  record KeyReused<T>() implements Outcome<T> {}

  /** Returns the same outcome, with any result or current state converted. */
  default <R> Outcome<R> map(Function<T, R> convert) {
    if (this instanceof Done<T> done) {
      return new Done<>(convert.apply(done.result()), done.wordsWithheld());
    }
    if (this instanceof Changed<T> changed) {
      return new Changed<>(convert.apply(changed.current()));
    }
    if (this instanceof Refused<T> refused) {
      return new Refused<>(refused.reasons());
    }
    return this instanceof NotFound<T> missing
        ? new NotFound<>(missing.description())
        : new KeyReused<>();
  }

  /** Like {@link #map}, for a conversion that may not find its target. */
  default <R> Outcome<R> mapIfFound(Function<T, Optional<R>> find, String target) {
    Outcome<Optional<R>> found = map(find);
    boolean missing =
        (found instanceof Done<Optional<R>> done && done.result().isEmpty())
            || found.equals(new Changed<>(Optional.<R>empty()));
    return missing ? new NotFound<>(target) : found.map(Optional::orElseThrow);
  }

  /** Returns success with the result, or not found if there is none. */
  static <T> Outcome<T> of(Optional<T> result, String target) {
    return result.isPresent() ? new Done<>(result.get()) : new NotFound<>(target);
  }
}
