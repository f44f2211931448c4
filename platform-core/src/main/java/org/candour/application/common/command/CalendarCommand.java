package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.storage.Stored;

/** A command on a partnership's office closure days. */
public sealed interface CalendarCommand extends Command {
  /**
   * Closes a day or a range of days.
   *
   * @param until the last day
   * @param name the reason, visible to all users
   */
  @Stored("CloseDays")
  @CommandLabel("Add non-working days")
  record CloseDays(LocalDate from, LocalDate until, String name) implements CalendarCommand {}

  /** Reopens closed days, identified by the entry's sequence number. */
  @Stored("OpenDays")
  @CommandLabel("Remove non-working days")
  record ReopenDays(@Stored("place") long sequence, String reason) implements CalendarCommand {}

  /**
   * Approves or rejects a pending closure change as the second person, or abandons one's own
   * request. The closure is identified by its sequence number.
   */
  @Stored("AnswerDays")
  @CommandLabel("Approve or reject a change to non-working days")
  record DecideCalendarChange(
      @Stored("place") long sequence, boolean agrees, Optional<String> reason)
      implements CalendarCommand {}
}
