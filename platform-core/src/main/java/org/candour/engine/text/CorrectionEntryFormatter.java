package org.candour.engine.text;

import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.CorrectionEvent.MeetingRecordAnswered;

/** Describes corrections and responses to a meeting's record. */
record CorrectionEntryFormatter(CaseNames names) {
  EntryText text(CorrectionEvent event) {
    if (event instanceof MeetingRecordAnswered recordAnswered) {
      return EntryText.of(
          "Meeting record in entry "
              + recordAnswered.sequence()
              + ": "
              + responseText(recordAnswered.answer()));
    }
    if (event instanceof Corrected corrected) {
      return EntryText.of(
          "Entry " + corrected.sequence() + " corrected", corrects(corrected.field()));
    }
    return EntryText.GENERIC;
  }

  private static String responseText(MeetingRecordAnswered.Answer answer) {
    return switch (answer) {
      case RIGHT -> "confirmed";
      case CONFIRMED -> "confirmed";
      case NOT_THERE -> "“I did not attend”";
      case VOTED_OTHERWISE -> "“I voted differently”";
    };
  }

  private String corrects(String field) {
    return switch (field) {
      case Corrected.HAPPENED -> "The date was corrected.";
      case Corrected.WITHDRAWN -> "The entry was withdrawn.";
      default -> "Corrected: " + FrameworkNames.field(names.framework(), field) + ".";
    };
  }
}
