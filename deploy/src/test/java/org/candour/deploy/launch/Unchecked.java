package org.candour.deploy.launch;

import java.util.concurrent.Callable;

/** Runs work whose checked exceptions can only fail a test. */
public final class Unchecked {
  private Unchecked() {}

  public static <T> T unchecked(Callable<T> work) {
    try {
      return work.call();
    } catch (RuntimeException e) {
      throw e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
