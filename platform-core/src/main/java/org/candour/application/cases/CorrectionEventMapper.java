package org.candour.application.cases;

import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.PartnershipData;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.CorrectionEvent.MeetingRecordAnswered;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.Sitting;

/** Maps corrections and responses to a meeting's record to events. */
record CorrectionEventMapper(CommandContext context, PartnershipData.StoredJournal journal) {
  JournalEvent eventFor(CorrectionCommand command) {
    if (command instanceof CorrectionCommand.AnswerMeetingRecord answerRecord) {
      return new CorrectionEvent.MeetingRecordAnswered(
          answerRecord.sequence(),
          answer(answerRecord),
          answerRecord.text().map(ScrutinyEventMapper::text).orElse(Map.of()));
    }
    if (command instanceof CorrectionCommand.Correct correct) {
      return new CorrectionEvent.Corrected(
          correct.sequence(), correct.field(), Map.of(correct.field(), correct.value()));
    }
    throw new IllegalArgumentException("No events for " + command.getClass());
  }

  /**
   * Treats "right" as a confirmation when the chair or the business unit says it of a record that
   * awaits confirmation.
   */
  private MeetingRecordAnswered.Answer answer(CorrectionCommand.AnswerMeetingRecord answerRecord) {
    boolean confirms =
        answerRecord.answer() == MeetingRecordAnswered.Answer.RIGHT
            && journal.entries().known().stream()
                .filter(
                    known ->
                        known.sequence() == answerRecord.sequence() && known.awaitsConfirmation())
                .anyMatch(
                    known ->
                        context.caller().inBusinessUnit()
                            || known
                                .event()
                                .basedOnSitting()
                                .flatMap(Sitting::chair)
                                .equals(Optional.of(context.person())));
    return confirms ? MeetingRecordAnswered.Answer.CONFIRMED : answerRecord.answer();
  }
}
