package org.candour.deploy.benchmark.growth;

import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A request that is timed on an input.
 *
 * @param prepare does any work that is not timed. It returns the timed request, which throws unless
 *     its answer holds the generated content
 */
record Row<T>(String name, Kind kind, Function<T, Runnable> prepare) {
  enum Kind {
    /** Changes nothing, so it is repeated until its time can be read from the clock. */
    READ,
    /** Adds to the input, so it is sent equally often at every size. */
    WRITE,
    /** Is sent once in a round, and is not expected to be quick. */
    PACK
  }

  static <T> Row<T> read(String name, Consumer<T> request) {
    return new Row<>(name, Kind.READ, input -> () -> request.accept(input));
  }

  static <T> Row<T> write(String name, Consumer<T> request) {
    return new Row<>(name, Kind.WRITE, input -> () -> request.accept(input));
  }

  /** Creates a row whose request is given the result of work that is not timed. */
  static <T, P> Row<T> prepared(
      String name, Kind kind, Function<T, P> preparation, BiConsumer<T, P> request) {
    return new Row<>(
        name,
        kind,
        input -> {
          P prepared = preparation.apply(input);
          return () -> request.accept(input, prepared);
        });
  }
}
