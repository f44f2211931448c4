package org.candour.pathway;

import java.util.Optional;

/**
 * Email settings specific to one step.
 *
 * @param reminders its reminder schedule; if empty, the framework's applies
 * @param notice the email text if the step is a notice; if empty, the step's name is used
 */
public record StepMails(Optional<ReminderLadder> reminders, Optional<String> notice) {
  static StepMails usual() {
    return new StepMails(Optional.empty(), Optional.empty());
  }
}
