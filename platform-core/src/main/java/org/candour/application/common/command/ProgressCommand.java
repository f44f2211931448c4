package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.time.EventTime;

/** A command that schedules, extends or completes a step. */
public sealed interface ProgressCommand extends CaseCommand {
  /**
   * Emails a step's notice to all its recipients. The step is recorded as done once every email has
   * been sent.
   */
  @Stored("SendNotice")
  @CommandLabel("Email a notice")
  record SendNotice(String review, String step) implements ProgressCommand {}

  /**
   * Deals with several notices, or with none if any is refused.
   *
   * @param emailed the steps to send by email
   * @param told the steps whose recipients the user has told another way
   */
  @Stored("SendNotices")
  @CommandLabel("Send notices")
  record SendNotices(String review, List<String> emailed, List<String> told)
      implements ProgressCommand {}

  @Stored("DoStep")
  @CommandLabel("Complete a task")
  record DoStep(
      String review,
      String step,
      Optional<String> agency,
      Optional<String> answer,
      Map<String, Value> answers)
      implements ProgressCommand {}

  /** Sets the planned date of a step. */
  @Stored("PlanDay")
  @CommandLabel("Set a date for a task")
  record PlanStepDate(String review, String step, EventTime on) implements ProgressCommand {}

  /** Extends the time limit set by the given rule. */
  @Stored("Extend")
  @CommandLabel("Extend a deadline")
  record ExtendDeadline(String review, String step, String rule, LocalDate until, String reason)
      implements ProgressCommand {
    @Override
    public boolean requiresVersionCheck() {
      return true;
    }
  }
}
