package org.candour.application.common.journal;

import org.candour.domain.rule.Reason;

/** Thrown after an erasure has been committed, if the {@link RecoveryLog} then fails to take it. */
public final class UnloggedErasureException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UnloggedErasureException() {
    super("An erasure is not in the recovery log yet");
  }

  public Reason reason() {
    return Reason.integrity(
            "erasure-unlogged",
            "The data has been removed, but restoring a backup could bring it back, because the erasure could not be logged.")
        .withRemedy(
            "Tell your service operator. The erasure will be complete once they have repaired the recovery log.");
  }
}
