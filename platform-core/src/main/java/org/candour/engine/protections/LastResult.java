package org.candour.engine.protections;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The last result of a pure function, which is used again while its input is the same. */
final class LastResult<I, R> {
  private record Kept<I, R>(I input, R result) {}

  private @Nullable Kept<I, R> kept;

  /** A second thread waits for the first one's result, instead of repeating its work. */
  synchronized R of(I input, Function<I, R> function) {
    if (kept == null || !kept.input().equals(input)) {
      kept = new Kept<>(input, function.apply(input));
    }
    return kept.result();
  }
}
