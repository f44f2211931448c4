package org.candour.engine.access;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.engine.progress.WhenRead;

/**
 * Whether a case opens for somebody. It is closed without a ground, and then says nothing of why.
 *
 * @param open whether it opens
 * @param grounds each of which opens it
 */
public record AccessGrounds(boolean open, List<Ground> grounds) {
  public AccessGrounds {
    grounds = WhenRead.orCopy(grounds);
  }

  /** It opens where there is any. */
  public AccessGrounds(List<Ground> grounds) {
    this(!grounds.isEmpty(), grounds);
  }

  static AccessGrounds closed() {
    return new AccessGrounds(List.of());
  }

  /** Whether it opens by what somebody does for the partnership, and not by taking part in it. */
  public boolean byOffice() {
    return grounds.stream().anyMatch(Ground::office);
  }

  /**
   * One ground.
   *
   * @param says in words, without naming anybody
   * @param office whether it is a post of the business unit or of the scrutineer
   * @param until the last day; empty: it runs on
   */
  public record Ground(String says, boolean office, Optional<LocalDate> until) {}
}
