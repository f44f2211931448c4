package org.candour.domain.pathway;

import java.util.Optional;

/**
 * Email settings specific to one step.
 *
 * @param reminders its reminder schedule; if empty, the framework's applies
 * @param notice the email text if the step is a notice; if empty, the step's name is used
 */
public record StepMailSettings(Optional<ReminderSchedule> reminders, Optional<String> notice) {
  static StepMailSettings defaults() {
    return new StepMailSettings(Optional.empty(), Optional.empty());
  }
}
