package org.candour.application.common.command;

import java.util.Optional;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** A command on the minutes of a meeting. */
public sealed interface MinutesCommand extends Command {
  /**
   * Overwrites one part of the draft minutes.
   *
   * @param seen the version tag of that part when it was read
   */
  @Stored("WriteMinutes")
  @CommandLabel("Edit minutes")
  record WriteMinutes(String part, String text, String seen) implements MinutesCommand {}

  /**
   * Sends minutes for confirmation.
   *
   * @param chair the recipient; if empty, the person who chaired
   */
  @Stored("SendMinutes")
  @CommandLabel("Send minutes for confirmation")
  record SendMinutes(Optional<PersonId> chair) implements MinutesCommand {}

  /**
   * Confirms minutes, or returns them with a reason.
   *
   * @param sequence the sequence number of the entry that sent the version the user read
   */
  @Stored("AnswerMinutes")
  @CommandLabel("Confirm or return minutes")
  record AnswerMinutes(@Stored("place") long sequence, boolean confirms, String reason)
      implements MinutesCommand {}
}
