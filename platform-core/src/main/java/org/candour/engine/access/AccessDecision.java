package org.candour.engine.access;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.engine.assessment.LazyList;

/**
 * Whether a person has access to a case, and why. A denial has no reasons and explains nothing.
 *
 * @param open whether access is granted
 * @param accessReasons the reasons for access, each sufficient by itself
 */
public record AccessDecision(boolean open, List<AccessReason> accessReasons) {
  public AccessDecision {
    accessReasons = LazyList.orCopy(accessReasons);
  }

  /** Grants access if there is at least one reason. */
  public AccessDecision(List<AccessReason> grounds) {
    this(!grounds.isEmpty(), grounds);
  }

  static AccessDecision denied() {
    return new AccessDecision(List.of());
  }

  /**
   * A reason for access.
   *
   * @param message its description, which names no person
   * @param office whether it is a business unit or scrutineer post
   * @param until the last day it applies; empty if open-ended
   */
  public record AccessReason(String message, boolean office, Optional<LocalDate> until) {}
}
