package org.candour.deploy.launch;

import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * A resource that is started on first use, shared by all tests in the process and closed at exit.
 * JUnit's own stores close after each class when the classes are shared among several processes.
 */
public final class ProcessScopedResource<T extends AutoCloseable> {
  private final Callable<T> starting;
  private Optional<T> running = Optional.empty();

  public ProcessScopedResource(Callable<T> starting) {
    this.starting = starting;
  }

  /** Returns the resource, starting it if necessary. */
  public synchronized T get() {
    if (running.isEmpty()) {
      T begun = Unchecked.unchecked(starting);
      running = Optional.of(begun);
      Runtime.getRuntime().addShutdownHook(new Thread(() -> end(begun), "ends what tests shared"));
    }
    return running.get();
  }

  /** Returns the resource to a user who will spoil it. The next user gets a new one. */
  public synchronized T takeOver() {
    T taken = get();
    running = Optional.empty();
    return taken;
  }

  private static void end(AutoCloseable begun) {
    try {
      begun.close();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
