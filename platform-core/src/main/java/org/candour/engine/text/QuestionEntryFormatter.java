package org.candour.engine.text;

import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.time.LondonTime;

/** Describes the questions that are put to agencies, and their replies. */
record QuestionEntryFormatter(CaseNames names) {
  EntryText text(QuestionEvent event) {
    String agency = FrameworkNames.agency(names.framework(), event.agency());
    if (event instanceof QuestionEvent.QuestionAsked asked) {
      return EntryText.of(
          title(asked.cause()), agency + " to reply by " + LondonTime.format(asked.dueOn()) + ".");
    }
    if (event instanceof QuestionEvent.QuestionReplied replied) {
      return EntryText.of("Reply to a question received", about(agency, replied.question()));
    }
    if (event instanceof QuestionEvent.QuestionChased chased) {
      return EntryText.of("Agency reminded of a question", about(agency, chased.question()));
    }
    if (event instanceof QuestionEvent.QuestionRedated change) {
      return EntryText.of(
          "Date of a question changed",
          about(agency, change.question())
              + " The reply is now due by "
              + LondonTime.format(change.dueOn())
              + ".");
    }
    return EntryText.of(
        "Question withdrawn", about(agency, ((QuestionEvent.QuestionWithdrawn) event).question()));
  }

  private static String title(QuestionEvent.Cause cause) {
    return switch (cause) {
      case PERSON -> "Question put to an agency";
      case DEFERRAL -> "Question put to an agency after a deferral";
      case CORRECTION, SEARCH -> "Agency asked to search again";
    };
  }

  private static String about(String agency, long question) {
    return agency + ": the question in entry " + question + ".";
  }
}
