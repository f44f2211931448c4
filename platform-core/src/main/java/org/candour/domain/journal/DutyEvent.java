package org.candour.domain.journal;

import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** An event about a duty that belongs to no review. */
public sealed interface DutyEvent extends JournalEvent {
  /**
   * A duty outside any one review was completed.
   *
   * @param duty its id in the framework
   * @param answers the outcome
   */
  @Stored("duty-done")
  record DutyDone(String duty, Map<String, Value> answers) implements DutyEvent {
    /** The answer key for the outcome. */
    public static final String NOTE = "note";

    public DutyDone {
      answers = Map.copyOf(answers);
    }
  }
}
