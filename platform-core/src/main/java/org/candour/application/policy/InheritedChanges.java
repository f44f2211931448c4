package org.candour.application.policy;

import java.time.LocalDate;
import java.util.List;
import org.candour.application.common.store.policy.ChangedSentence;

/**
 * The changes of a withdrawn version that will still take effect, because another version is based
 * on it.
 *
 * @param of the withdrawn version
 * @param version the version that contains its changes
 * @param from the effective date of that version
 * @param changes the sentences that change on that date
 */
public record InheritedChanges(int of, int version, LocalDate from, List<ChangedSentence> changes) {
  public InheritedChanges {
    changes = List.copyOf(changes);
  }
}
