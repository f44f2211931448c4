package org.candour.application.common.store.admin;

import java.time.Instant;

/**
 * The time for which a restore lost a partnership's work.
 *
 * @param logComplete whether the recovery log covered it, so that its erasures and protections were
 *     repeated
 */
public record LostPeriod(String restore, Instant from, Instant until, boolean logComplete) {
  /** A case or public referral that is known to have changed in the period. */
  public record Item(Kind kind, String reference) {}

  /** What the restore did to an item. The names are stored. */
  public enum Kind {
    /** The whole case was lost, with a protection or an erasure. */
    LOST_WITH_PROTECTION,
    LOST,
    /** A protection concerned something that the backup lacks, or its wording was lost. */
    PROTECTION_TO_REPEAT,
    /** A public referral had been decided, and waits again. */
    REFERRAL_WAITING,
    ERASED_AGAIN,
    PROTECTED_AGAIN
  }
}
