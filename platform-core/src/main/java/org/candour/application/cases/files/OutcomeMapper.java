package org.candour.application.cases.files;

import java.util.Optional;
import java.util.function.Function;
import org.candour.application.common.command.Outcome;

/** Converts an outcome to another result type. */
final class OutcomeMapper {
  private OutcomeMapper() {}

  /** Maps the value of an outcome, preserving its kind. A missing value becomes not found. */
  static <D, T> Outcome<T> map(Outcome<D> outcome, Function<D, Optional<T>> shown) {
    if (outcome instanceof Outcome.Done<D> done) {
      return shown
          .apply(done.result())
          .<Outcome<T>>map(Outcome.Done::new)
          .orElseGet(() -> new Outcome.NotFound<>("file"));
    }
    if (outcome instanceof Outcome.Changed<D> changed) {
      return shown
          .apply(changed.current())
          .<Outcome<T>>map(Outcome.Changed::new)
          .orElseGet(() -> new Outcome.NotFound<>("file"));
    }
    if (outcome instanceof Outcome.Refused<D> refused) {
      return new Outcome.Refused<>(refused.reasons());
    }
    return outcome instanceof Outcome.NotFound<D> notFound
        ? new Outcome.NotFound<>(notFound.description())
        : new Outcome.KeyReused<>();
  }
}
