package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** A command that opens a review, records facts or sets the case aside. */
public sealed interface ReviewCommand extends CaseCommand {
  /** Opens another review in a case and records any new facts. */
  @Stored("OpenReview")
  @CommandLabel("Open another review in a case")
  record OpenReview(
      String type, String agency, Map<String, Value> facts, Map<String, Value> answers)
      implements ReviewCommand {}

  @Stored("RecordFacts")
  @CommandLabel("Update case details")
  record RecordFacts(Map<String, Value> facts) implements ReviewCommand {}

  /**
   * Sets aside a case that was opened by mistake.
   *
   * @param instead the reference of the case that it duplicates, if any
   */
  @Stored("SetAside")
  @CommandLabel("Close a case that was opened by mistake")
  record SetAside(Optional<String> instead, String reason) implements ReviewCommand {
    @Override
    public boolean requiresVersionCheck() {
      return true;
    }
  }

  /** Closes a case that another area has agreed to lead. Nothing is sent to that area. */
  @Stored("PassOn")
  @CommandLabel("Close a case that was passed to another area")
  record PassOn(String area, Optional<String> theirReference, LocalDate agreed)
      implements ReviewCommand {
    @Override
    public boolean requiresVersionCheck() {
      return true;
    }
  }
}
