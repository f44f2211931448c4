package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.storage.Stored;

/** A command on a duty that belongs to no review. */
public sealed interface DutyCommand extends Command {
  /** Records a duty as done, with a note of the evidence. */
  sealed interface Completion extends DutyCommand {
    String duty();

    Optional<String> note();

    static Completion of(String duty, Optional<String> note, Optional<LocalDate> covers) {
      return covers.isPresent()
          ? new DoDutyForPeriod(duty, note, covers.get())
          : new DoDuty(duty, note);
    }
  }

  /** Records that a duty outside any review was done. */
  @Stored("DoDuty")
  @CommandLabel("Complete a recurring task")
  record DoDuty(String duty, Optional<String> note) implements Completion {}

  /**
   * Records that a duty's report on the period containing {@code covers} was sent outside the
   * service.
   */
  @Stored("DoDutyForPeriod")
  @CommandLabel("Complete a recurring task for a period")
  record DoDutyForPeriod(String duty, Optional<String> note, LocalDate covers)
      implements Completion {}

  /** Withdraws a duty's completion, identified by the entry's sequence number. */
  @Stored("TakeBackDuty")
  @CommandLabel("Withdraw a completed recurring task")
  record WithdrawDutyCompletion(String duty, @Stored("place") long sequence)
      implements DutyCommand {}
}
