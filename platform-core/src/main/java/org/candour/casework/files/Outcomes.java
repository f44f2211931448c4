package org.candour.casework.files;

import java.util.Optional;
import java.util.function.Function;
import org.candour.casework.command.Outcome;

/** Converts an outcome to another result type. */
final class Outcomes {
  private Outcomes() {}

  /** Maps the value of an outcome, preserving its kind. A missing value becomes not found. */
  static <D, T> Outcome<T> as(Outcome<D> outcome, Function<D, Optional<T>> shown) {
    if (outcome instanceof Outcome.Done<D> it) {
      return shown
          .apply(it.now())
          .<Outcome<T>>map(Outcome.Done::new)
          .orElseGet(() -> new Outcome.NotFound<>("file"));
    }
    if (outcome instanceof Outcome.Changed<D> it) {
      return shown
          .apply(it.now())
          .<Outcome<T>>map(Outcome.Changed::new)
          .orElseGet(() -> new Outcome.NotFound<>("file"));
    }
    if (outcome instanceof Outcome.Refused<D> it) {
      return new Outcome.Refused<>(it.reasons());
    }
    return outcome instanceof Outcome.NotFound<D> it
        ? new Outcome.NotFound<>(it.what())
        : new Outcome.KeyReused<>();
  }
}
