package org.candour.api.common.json;

import java.util.Optional;

/**
 * Marks a top-level JSON response. JAX-RS picks the writer with the most specific type, so this
 * makes it prefer ours to the server's catch-all binding.
 */
public interface JsonResponse {
  /** Returns text that is left out of a response if it is empty. */
  static Optional<String> nonEmpty(String text) {
    return Optional.of(text).filter(given -> !given.isEmpty());
  }
}
