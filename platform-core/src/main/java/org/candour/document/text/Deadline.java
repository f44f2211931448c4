package org.candour.document.text;

import java.time.Duration;

/** The time by which reading must stop. Readers check it between small units of work. */
public final class Deadline {
  private final long end;

  public Deadline(Duration fromNow) {
    this.end = System.nanoTime() + fromNow.toNanos();
  }

  /** Unwinds a parser when a limit on time or size is reached. */
  public static final class LimitReachedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    LimitReachedException() {
      super(null, null, false, false);
    }
  }

  /** Throws {@link LimitReachedException} if the time is up. */
  public void check() {
    if (System.nanoTime() - end >= 0) {
      throw new LimitReachedException();
    }
  }
}
