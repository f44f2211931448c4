package org.candour.application.common.command;

import java.time.LocalDate;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.storage.Stored;

/** A command on the delay of a review. */
public sealed interface DelayCommand extends CaseCommand {
  @Stored("StartDelay")
  @CommandLabel("Record a delay")
  record StartDelay(
      String review, DelayKind cause, LocalDate since, LocalDate reviewBy, String reason)
      implements DelayCommand {}

  /** Replaces the details of the open delay. */
  @Stored("ReviewDelay")
  @CommandLabel("Review a delay")
  record ReviewDelay(
      String review, DelayKind cause, LocalDate since, LocalDate reviewBy, String reason)
      implements DelayCommand {}

  @Stored("EndDelay")
  @CommandLabel("End a delay")
  record EndDelay(String review, LocalDate ended) implements DelayCommand {}
}
