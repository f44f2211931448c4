package org.candour.application.policy;

import java.time.LocalDate;
import java.util.List;
import org.candour.application.common.store.policy.ChangedSentence;

/**
 * A later version that lacks another version's changes and would silently revert them.
 *
 * @param from its effective date
 * @param changes the sentences that would be reverted on that date
 */
public record RevertingVersion(int version, LocalDate from, List<ChangedSentence> changes) {
  public RevertingVersion {
    changes = List.copyOf(changes);
  }
}
