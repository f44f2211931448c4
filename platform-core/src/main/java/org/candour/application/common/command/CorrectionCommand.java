package org.candour.application.common.command;

import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent.MeetingRecordAnswered;
import org.candour.domain.storage.Stored;

/** A command that corrects, confirms or disputes an earlier entry. */
public sealed interface CorrectionCommand extends CaseCommand {
  /**
   * Corrects an earlier entry. The field is a fact or answer id, {@code happened} or {@code
   * withdrawn}.
   */
  @Stored("Correct")
  @CommandLabel("Correct or withdraw an entry")
  record Correct(@Stored("place") long sequence, String field, Value value)
      implements CorrectionCommand {
    @Override
    public boolean requiresVersionCheck() {
      return true;
    }
  }

  /** States whether the meeting record in the entry with the given sequence number is correct. */
  @Stored("AnswerRecord")
  @CommandLabel("Confirm or dispute a meeting record")
  record AnswerMeetingRecord(
      @Stored("place") long sequence, MeetingRecordAnswered.Answer answer, Optional<String> text)
      implements CorrectionCommand {}
}
