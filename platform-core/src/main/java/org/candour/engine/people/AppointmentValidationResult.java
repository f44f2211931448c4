package org.candour.engine.people;

import java.util.List;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.rule.Reason;

/**
 * The result of validating an appointment. It contains no names.
 *
 * @param refused every reason for refusal; empty if the appointment is allowed
 * @param marks the flags it would carry, such as a warning or a stated reason
 */
public record AppointmentValidationResult(List<Reason> refused, List<EntryFlag> marks) {
  public AppointmentValidationResult {
    refused = List.copyOf(refused);
    marks = List.copyOf(marks);
  }

  /** Returns whether the appointment is allowed. */
  public boolean isAccepted() {
    return refused.isEmpty();
  }
}
