package org.candour.web;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Selects a fixed sample of a test's inputs, or all of them in {@code deploy/test whole}. */
public final class Sample {
  private static final boolean WHOLE = Boolean.getBoolean("candour.test.whole");

  private Sample() {}

  /** Samples the first and the last input. */
  public static <T> Stream<T> ends(Stream<T> inputs) {
    List<T> all = inputs.toList();
    return WHOLE || all.size() <= 2 ? all.stream() : Stream.of(all.get(0), all.get(all.size() - 1));
  }

  /** Samples the last input. */
  public static <T> Stream<T> last(Stream<T> inputs) {
    return WHOLE ? inputs : inputs.reduce((earlier, later) -> later).stream();
  }

  public static <T> Stream<T> everyTenth(List<T> inputs) {
    return IntStream.range(0, inputs.size())
        .filter(i -> WHOLE || i % 10 == 0)
        .mapToObj(inputs::get);
  }
}
