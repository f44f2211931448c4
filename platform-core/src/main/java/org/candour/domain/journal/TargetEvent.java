package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.storage.Stored;

/**
 * An event about the business unit's own target for a step that has no date. It is not a {@link
 * StepEvent}, because it starts no deadline and involves no one in the case.
 */
public sealed interface TargetEvent extends JournalEvent {
  /**
   * A step's target was set, changed or removed.
   *
   * @param on empty if it was removed
   */
  @Stored("target-set")
  record TargetSet(String review, String step, Optional<LocalDate> on) implements TargetEvent {

    /** Names the field that a refusal of a step's target concerns. */
    public static String field(String review, String step) {
      return "target-" + review + "-" + step;
    }
  }
}
