package org.candour.deploy;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Closes started components once, in reverse order, when the process exits. */
final class ShutdownHooks {
  private final Deque<AutoCloseable> started = new ArrayDeque<>();

  synchronized <T extends AutoCloseable> T register(T part) {
    started.push(part);
    return part;
  }

  void run() {
    for (AutoCloseable part = next(); part != null; part = next()) {
      try {
        part.close();
      } catch (Exception e) {
        System.err.println("Error during shutdown: " + e); // carry on stopping the rest
      }
    }
  }

  private synchronized @Nullable AutoCloseable next() {
    return started.poll();
  }
}
