package org.candour.engine.text;

import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.CorrectionEvent.RecordAnswered;

/** Describes corrections and responses to a meeting's record. */
record CorrectionEntryFormatter(CaseNames names) {
  EntryText text(CorrectionEvent event) {
    if (event instanceof RecordAnswered recordAnswered) {
      return EntryText.of(
          "Of the meeting in entry "
              + recordAnswered.place()
              + ": "
              + responseText(recordAnswered.answer()));
    }
    if (event instanceof Corrected corrected) {
      return EntryText.of("Entry " + corrected.place() + " corrected", corrects(corrected.field()));
    }
    return EntryText.GENERIC;
  }

  private static String responseText(RecordAnswered.Answer answer) {
    return switch (answer) {
      case RIGHT -> "it is right";
      case CONFIRMED -> "confirmed";
      case NOT_THERE -> "“I was not there”";
      case VOTED_OTHERWISE -> "“I voted otherwise”";
    };
  }

  private String corrects(String field) {
    return switch (field) {
      case Corrected.HAPPENED -> "When it happened was wrong.";
      case Corrected.WITHDRAWN -> "It never happened and is withdrawn.";
      default -> "Corrected: " + FrameworkNames.field(names.framework(), field) + ".";
    };
  }
}
