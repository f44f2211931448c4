package org.candour.deploy.benchmark.growth;

import java.util.Collection;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes parts of request bodies. */
final class Json {
  private Json() {}

  static <T> String array(Collection<T> items, Function<T, String> json) {
    return items.stream().map(json).collect(Collectors.joining(", ", "[", "]"));
  }

  static String strings(Collection<String> items) {
    return array(items, item -> "'" + item + "'");
  }
}
