package org.candour.engine.access;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.engine.progress.WhenRead;

/**
 * Whether a person has access to a case, and why. A denial has no reasons and explains nothing.
 *
 * @param open whether access is granted
 * @param grounds the reasons for access, each sufficient by itself
 */
public record AccessGrounds(boolean open, List<Ground> grounds) {
  public AccessGrounds {
    grounds = WhenRead.orCopy(grounds);
  }

  /** Grants access if there is at least one reason. */
  public AccessGrounds(List<Ground> grounds) {
    this(!grounds.isEmpty(), grounds);
  }

  static AccessGrounds closed() {
    return new AccessGrounds(List.of());
  }

  /**
   * Returns whether access comes from a partnership-wide post rather than from taking part in the
   * case.
   */
  public boolean byOffice() {
    return grounds.stream().anyMatch(Ground::office);
  }

  /**
   * A reason for access.
   *
   * @param says its description, which names no person
   * @param office whether it is a business unit or scrutineer post
   * @param until the last day it applies; empty if open-ended
   */
  public record Ground(String says, boolean office, Optional<LocalDate> until) {}
}
