package org.candour.wording;

import java.util.List;
import org.candour.journal.Entry;
import org.candour.journal.Mark;
import org.candour.journal.Stamp;
import org.candour.time.Civil;

/**
 * A journal entry formatted for display.
 *
 * @param says the details, one sentence each
 * @param by who recorded it
 * @param later the corrections made by later entries
 */
public record EntryWords(
    Entry entry,
    String title,
    List<String> says,
    String by,
    List<AnswerWords> answers,
    List<String> later) {

  /** Formats the event time. */
  public String when() {
    return stamp().happened().words();
  }

  /**
   * Formats the time of recording, or returns an empty string if it is the same as the event time.
   */
  public String recorded() {
    String recorded = Civil.words(stamp().recorded());
    return when().equals(recorded) ? "" : recorded;
  }

  /** Describes the versions it was validated against. */
  public String policy() {
    return "Judged by version "
        + stamp().framework()
        + " of the framework and version "
        + stamp().calendar()
        + " of the calendar.";
  }

  private Stamp stamp() {
    return entry.stamp();
  }

  /** Returns the label of a kind of flag. */
  public static String mark(Mark.Kind kind) {
    return switch (kind) {
      case LATE -> "Late";
      case BREACH -> "Broke a rule";
      case OVERRIDDEN -> "Reason given";
      case NOTE -> "Note";
    };
  }
}
