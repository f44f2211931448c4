package org.candour.application.common.store.admin;

import java.time.Instant;
import java.util.Optional;

/**
 * Identifies the policy text that a partnership's sandbox uses.
 *
 * @param version the published version, or the version that the draft is based on; 0 if unknown
 * @param draft the draft id; empty for a published version
 * @param revision the revision of the draft
 * @param saved when that revision was saved
 */
public record SandboxPolicyRef(int version, String draft, int revision, Optional<Instant> saved) {
  /** Refers to a published version. */
  public static SandboxPolicyRef version(int version) {
    return new SandboxPolicyRef(version, "", 0, Optional.empty());
  }

  public boolean isDraft() {
    return !draft.isEmpty();
  }
}
