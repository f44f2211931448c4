package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.time.EventTime;

/** An event about a duty that belongs to no review. */
public sealed interface DutyEvent extends JournalEvent {
  /**
   * A duty outside any one review was completed.
   *
   * @param duty its id in the framework
   * @param answers the evidence and, for a report, its period
   */
  @Stored("duty-done")
  record DutyDone(String duty, Map<String, Value> answers) implements DutyEvent {
    /** The answer key for the evidence. */
    public static final String NOTE = "note";

    /** The answer key for the last day of the period that a report covers. */
    public static final String COVERS = "covers";

    public DutyDone {
      answers = Map.copyOf(answers);
    }

    /** Returns the last day of the period that the report covers, if that was given. */
    public Optional<LocalDate> coveredUntil() {
      return Optional.ofNullable(answers.get(COVERS))
          .flatMap(value -> value.open().moment())
          .map(EventTime::day);
    }
  }
}
