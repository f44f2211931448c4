package org.candour.engine.text;

import java.util.List;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.Provenance;
import org.candour.domain.time.LondonTime;

/**
 * A journal entry formatted for display.
 *
 * @param sentences the details, one sentence each
 * @param by who recorded it
 * @param later the corrections made by later entries
 */
public record FormattedEntry(
    JournalEntry entry,
    String title,
    List<String> sentences,
    String by,
    List<FormattedAnswer> answers,
    List<String> later,
    List<EntryFlag> flags) {

  /** Opens the sentence that identifies the exact text of a policy. */
  static final String TEXT_HASH = "SHA-256 of its text: ";

  /** Returns the sentences that give a hash, which only an auditor needs. */
  public List<String> hashes() {
    return sentences.stream().filter(sentence -> sentence.startsWith(TEXT_HASH)).toList();
  }

  /** Formats the event time. */
  public String when() {
    return when(entry);
  }

  /** Formats the event time as it was first recorded, or says that none was given. */
  public static String when(JournalEntry entry) {
    return entry.verdict().has(EntryFlag.Kind.UNDATED)
        ? Provenance.NO_DATE
        : entry.metadata().happened().displayText();
  }

  /**
   * Formats the time of recording, or returns an empty string if it is the same as the event time.
   */
  public String recorded() {
    String recorded = LondonTime.format(stamp().recorded());
    return when().equals(recorded) ? "" : recorded;
  }

  /** Describes the versions it was validated against. */
  public String policy() {
    return (entry.verdict().has(EntryFlag.Kind.OUTSIDE) ? "Recorded under" : "Checked against")
        + " version "
        + stamp().framework()
        + " of the policy and version "
        + stamp().calendar()
        + " of the calendar.";
  }

  private EntryMetadata stamp() {
    return entry.metadata();
  }

  /** Returns the label of a kind of flag. */
  public static String flagLabel(EntryFlag.Kind kind) {
    return switch (kind) {
      case LATE -> "Late";
      case BREACH -> "Departed from procedure";
      case OVERRIDDEN -> "Reason given";
      case NOTE -> "Note";
      case GAP -> "Incomplete";
      case OUTSIDE -> Provenance.LABEL;
      case UNDATED -> Provenance.NO_DATE;
    };
  }
}
